'use strict';
// The model panel. It uses the requests and the helpers of label.js.

let curve = [];
let waiting = 0;
let listed = '';

// ---- scores and labelled articles

function state(now) {
  by('done').textContent = now.done;
  by('total').textContent = 'of ' + count(now.articles, 'article') + ' done';
  by('busy').hidden = !now.working;
  const figure = now.figure;
  by('figure').hidden = !figure;
  if (figure) {
    // An interval would suggest a measured accuracy, but accepted suggestions agree with the model by construction.
    const range = figure.known && !now.accepted ? ' (' + digits(figure.low) + ' to ' + digits(figure.high) + ')' : '';
    by('figure').textContent = 'F1 ' + digits(figure.after) + range + ', story kept ' + percent(figure.keptAfter)
      + ' in cross-validation' + (now.accepted ? ' on accepted suggestions: not a test' : '');
    by('sentence').textContent = 'Cross-validated on ' + count(figure.articles, 'article')
      + ', spam F1 is ' + digits(figure.after) + range + ' and ' + percent(figure.keptAfter) + ' of the story paragraphs are kept'
      + '. The original model scores ' + digits(figure.before) + ' and keeps ' + percent(figure.keptBefore) + '.'
      + (hasGain(figure) ? '' : hasLoss(figure) ? ' Your labels have lowered these scores so far.' : ' Your labels have not improved it in cross-validation yet.')
      + (now.accepted ? ' This is not an independent test: ' + grouped(now.accepted) + ' of ' + count(now.labels, 'label')
        + ' are suggestions that you accepted. To measure accuracy, label other articles with --blind.' : '');
    curve = curve.filter(point => point.articles < now.learned);
    curve.push({ ...figure, known: figure.gainKnown && !now.accepted, articles: now.learned });
  } else {
    curve = [];
    by('sentence').textContent = 'Cross-validated scores appear after you label four distinct articles that the model was not trained on.';
  }
  plot();
  describeTopic(now);
  by('settled').hidden = !now.settled;
  by('settled').textContent = 'You can stop: the last ' + count(now.lately, 'article') + ' changed the prediction for '
    + now.changedLately + ' of ' + count(now.paragraphs, 'paragraph') + '. More labels are unlikely to help.';
  by('try').disabled = now.labels === 0;
  listLabelled(now.labelled);
  if (now.failure) complain('Training failed: ' + now.failure);
  clearTimeout(waiting);
  // A failed poll must not hide the message that a change was not saved.
  const failed = e => complain(by('message').textContent || e.message);
  if (now.working) waiting = setTimeout(() => ask('state').then(state, failed), 700);
}

function describeTopic(now) {
  const sentence = line => line.replace(/^filter/, 'topic filter').replace(/^./, first => first.toUpperCase()).replace(/\.?$/, '.');
  const lines = now.topic.filter(line => line !== 'no filter').map(sentence);
  by('topic').replaceChildren(...lines.map(line => make('p', '', line)));
  by('filter-off').hidden = !now.filterOff;
  if (now.filterOff && article?.offTopic) by('notice').hidden = true;
  // A screen reader would repeat the notice whenever it is set.
  const notice = now.filterOff ? lines[0] : '';
  if (by('filter-off').textContent !== notice) by('filter-off').textContent = notice;
}

// Rebuilds the list only when it changes, because replacing a button loses its focus.
function listLabelled(labelled) {
  const now = JSON.stringify(labelled);
  if (now === listed) return;
  listed = now;
  by('labelled').replaceChildren(...labelled.map(one => {
    const item = make('li');
    const button = make('button');
    if (!one.done) button.append(make('strong', '', 'unfinished'), ' · ');
    if (one.offTopic) button.append(make('strong', '', 'off-topic'), ' · ');
    if (one.unsure) button.append(make('strong', '', one.unsure + ' unsure'), ' · ');
    const name = one.title || one.first;
    button.append(name.length > 80 ? name.slice(0, 80) + '…' : name);
    button.type = 'button';
    button.addEventListener('click', () => openArticle(one.article));
    item.append(button);
    return item;
  }));
}

function openArticle(number, paragraph = 0) {
  inTurn(async () => show(await ask('article', { article: number }), paragraph));
}

function digits(score) {
  return score.toFixed(2);
}

function percent(fraction) {
  return (100 * fraction).toFixed(1) + '%';
}

function mark(name, attributes, text) {
  const element = document.createElementNS('http://www.w3.org/2000/svg', name);
  Object.entries(attributes).forEach(([key, value]) => element.setAttribute(key, value));
  if (text !== undefined) element.textContent = text;
  return element;
}

// Compares the figures as they are shown, so that the page never claims a gain that nobody can see.
function hasGain(figure) {
  return (figure.after > figure.before && digits(figure.after) !== digits(figure.before))
    || (figure.keptAfter > figure.keptBefore && percent(figure.keptAfter) !== percent(figure.keptBefore));
}

function hasLoss(figure) {
  return hasGain({ before: figure.after, after: figure.before, keptBefore: figure.keptAfter, keptAfter: figure.keptBefore });
}

// Plots differences from the original model. The scores themselves also rise when the new articles are easier.
function plot() {
  const svg = by('curve');
  svg.toggleAttribute('hidden', curve.length < 2);
  if (curve.length < 2) return;
  const gain = point => point.after - point.before;
  const kept = point => point.keptAfter - point.keptBefore;
  const signed = change => (change > 0 ? '+' : '') + digits(change);
  const values = curve.flatMap(point => [gain(point), kept(point), ...(point.known ? [point.gainLow, point.gainHigh] : [])]);
  const limit = Math.max(1, Math.ceil(10 * Math.max(...values.map(Math.abs)))) / 10;
  const most = Math.max(...curve.map(point => point.articles));
  const x = point => 30 + 280 * point.articles / most;
  const y = change => 60 - 40 * change / limit;
  svg.replaceChildren(
    mark('text', { x: 30, y: 10 }, 'Cross-validated gain over the original model'),
    ...[-limit, 0, limit].flatMap(change => [
      mark('line', { class: 'grid', x1: 30, x2: 310, y1: y(change), y2: y(change) }),
      mark('text', { x: 26, y: y(change) + 3, 'text-anchor': 'end' }, (change > 0 ? '+' : '') + change)]),
    ...curve.filter(point => point.known).map(point =>
      mark('line', { class: 'range', x1: x(point), x2: x(point), y1: y(point.gainLow), y2: y(point.gainHigh) })),
    mark('polyline', { class: 'line', points: curve.map(point => x(point) + ',' + y(gain(point))).join(' ') }),
    mark('polyline', { class: 'line kept', points: curve.map(point => x(point) + ',' + y(kept(point))).join(' ') }),
    mark('text', { x: 30, y: 115 }, 'F1 (solid), story kept (dashed)'),
    ...curve.map(point => mark('circle', { class: 'dot', r: 3, cx: x(point), cy: y(gain(point)) })),
    mark('text', { x: 310, y: 115, 'text-anchor': 'end' }, count(most, 'labelled article')));
  svg.setAttribute('aria-label', 'Gain in F1 and in story kept by labelled articles: '
    + curve.map(point => point.articles + ': ' + signed(gain(point)) + ' and ' + signed(kept(point))).join(', '));
}

function toggle() {
  const open = by('panel').hidden;
  by('panel').hidden = !open;
  by('panel-open').setAttribute('aria-expanded', open);
  by(open ? (by('try').disabled ? 'panel-open' : 'try') : 'article').focus();
  if (open) window.scrollTo(0, 0);
}

// ---- saving the model

// The server saves a worse model only with `anyway`, and over another file only with its checksum as `replace`.
async function save(confirmed = {}) {
  by('tried').replaceChildren(make('p', '', 'Training on your labels, and cleaning the input with both models…'));
  try {
    const tried = await ask('try', confirmed);
    state(tried.state);
    by('tried').replaceChildren(...outcome(tried, confirmed), ...changes(tried.changes, tried.state.labelled), ...scores(tried));
  } catch (e) {
    by('tried').replaceChildren(make('p', '', e.message));
  }
  by('try').removeAttribute('aria-disabled');
}

// Says where the model was saved, or asks the user.
function outcome(tried, confirmed) {
  if (tried.existing) {
    const { file, modified, checksum } = tried.existing;
    const when = new Date(modified).toLocaleString('en', { dateStyle: 'medium', timeStyle: 'short' });
    return question('Not saved yet: ' + file + ' already exists (last changed ' + when + '). To keep that file, rename it and save again.',
      'replace', 'Replace it', { ...confirmed, replace: checksum });
  }
  if (!tried.model) {
    return question('The adapted model ' + tried.objection + ' in cross-validation, so it was not saved. Check your labels, or label a few more articles.',
      'anyway', 'Save anyway', { anyway: true });
  }
  const box = make('div', 'command');
  const copy = make('button', '', 'Copy');
  copy.type = 'button';
  copy.addEventListener('click', async () => {
    await navigator.clipboard.writeText(tried.command);
    copy.textContent = 'Copied';
  });
  box.append(make('code', '', tried.command), copy);
  const parts = [make('p', '', 'Saved to ' + tried.model + '. To clean your articles with it, run:'), box];
  if (tried.objection) parts.push(make('p', '', 'The adapted model ' + tried.objection + ' in cross-validation.'));
  else if (tried.unknown) parts.push(make('p', '', 'It is not yet clear whether the adapted model is better. Review its changes below before you use it.'));
  return parts;
}

function question(text, id, answer, confirmed) {
  const button = make('button', '', answer);
  button.type = 'button';
  button.id = id;
  button.addEventListener('click', () => {
    by('try').focus();
    inTurn(() => save(confirmed));
  });
  const choice = make('p');
  choice.append(button);
  return [make('p', 'question', text), choice];
}

// Describes what `clean` does differently with the adapted model. Whole articles come first.
function changes({ inputSize, articles, paragraphs, before, after, lost, gained, failure }, labelled) {
  const parts = [make('h3', '', 'What changes when you clean ' + (articles < inputSize ? 'part of the input' : 'the input'))];
  if (articles < inputSize) {
    parts.push(make('p', 'question', 'Only ' + grouped(articles) + ' of ' + count(inputSize, 'article') + ' were compared, so others may be emptied too. '
      + (failure ? 'The input could not be read again in full: ' + failure + '.' : 'To compare more, raise --sample. To review all, add --report FILE.html to the clean command.')));
  }
  const cause = one => (one.offTopic ? 'off-topic' : 'all boilerplate') + (labelled.some(own => own.article === one.article) ? '' : ' · not labelled');
  parts.push(...articleList('emptied', lost.articles, 'newly emptied', cause));
  if (!lost.articles.length) parts.push(make('p', '', 'No article is newly emptied.'));
  parts.push(...articleList('regained', gained.articles, 'newly kept', one => 'was ' + cause(one)));
  if ([...lost.articles, ...gained.articles].some(one => one.article < 0)) {
    parts.push(make('p', '', 'Articles without a link are not in this page’s sample. To label them, raise --sample.'));
  }
  const row = (name, key) => [name, grouped(before[key]), grouped(after[key])];
  const rows = [row('Articles kept, of ' + grouped(articles), 'keptArticles'), row('Paragraphs removed, of ' + grouped(paragraphs), 'removedParagraphs')];
  if (before.removedSegments || after.removedSegments) rows.push(row('Parts of paragraphs removed', 'removedSegments'));
  return [...parts,
    table('totals', 'Result of clean', rows),
    make('p', 'difference', 'The adapted model removes ' + count(lost.paragraphs, 'paragraph') + ' that the original kept, and keeps '
      + grouped(gained.paragraphs) + ' that it removed.'),
    ...textList('removed', lost, 'Newly removed from', 'loses'), ...textList('restored', gained, 'Newly kept in', 'regains')];
}

function articleList(id, articles, change, cause) {
  return list(id, count(articles.length, 'article') + ' ' + change, articles.map(one => {
    const item = make('li');
    item.append(link(one, one.heading), make('span', 'source', one.id + ' · ' + cause(one)));
    return item;
  }));
}

function textList(id, { listed, listable }, change, verb) {
  const size = listed.length < listable ? 'the first ' + listed.length + ' of ' + grouped(listable) + ', from the articles that change most' : grouped(listable);
  return list(id, change + ' articles that both models keep: ' + size, listed.map(one => {
    const item = make('li');
    const text = make('div', '', one.text);
    text.dir = 'auto';
    const source = make('span', 'source', one.whole ? 'in ' : 'part of a paragraph in ');
    source.append(link(one, one.id), ', which ' + verb + ' ' + percent(one.fraction) + ' of its text');
    item.append(text, source);
    return item;
  }));
}

function list(id, heading, items) {
  const all = make('ul', 'changes');
  all.id = id;
  items.forEach(item => all.append(item));
  return items.length ? [make('h4', id, heading), all] : [];
}

// Opens the article of a change, unless the page has not loaded it.
function link(change, text) {
  const element = make(change.article < 0 ? 'span' : 'button', 'name', text);
  element.dir = 'auto';
  if (change.article >= 0) {
    element.type = 'button';
    element.addEventListener('click', () => openArticle(change.article, change.paragraph));
  }
  return element;
}

// Describes how well the model follows the labels.
function scores(tried) {
  const { figure, accepted } = tried.state;
  const parts = [];
  if (figure) {
    parts.push(
      table('figures', 'Cross-validated on ' + count(figure.articles, 'article'), [
        ['Spam F1', digits(figure.before), digits(figure.after)],
        ['Story kept', percent(figure.keptBefore), percent(figure.keptAfter)]]),
      make('p', '', figure.sentence.replace(/^./, first => first.toUpperCase())));
  }
  if (tried.leftOut) parts.push(make('p', '', 'Training left out ' + count(tried.leftOut, 'dropped paragraph') + ' whose wording is that of the story, such as an appended article.'));
  tried.missed.forEach(group => parts.push(make('p', '', 'The model does not follow ' + group)));
  return parts.length ? [make('h3', '', accepted ? 'Agreement with your labels' : 'Scores on your labels'), ...parts] : [];
}

// Each row has a name, and the values for the original and the adapted model.
function table(className, heading, rows) {
  const element = make('table', className);
  element.createTHead().insertRow().append(...[heading, 'Before', 'After'].map(name => make('th', '', name)));
  const body = element.createTBody();
  rows.forEach(([name, ...values]) => body.insertRow().append(make('th', '', name), ...values.map(value => make('td', '', value))));
  return element;
}

by('try').addEventListener('click', () => {
  if (by('try').hasAttribute('aria-disabled')) return;
  by('try').setAttribute('aria-disabled', 'true');
  inTurn(() => save());
});
by('panel-open').addEventListener('click', toggle);
