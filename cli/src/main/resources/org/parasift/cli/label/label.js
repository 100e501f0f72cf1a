'use strict';
// All text is inserted with textContent. The Content-Security-Policy forbids anything else.

const KINDS = ['teaser', 'blurb', 'repeat', 'byline', 'promo', 'furniture', 'off-topic'];
const NOTICES = {
  blind: 'Test set: drop boilerplate and off-topic articles yourself. Enter keeps the other paragraphs.',
  offTopic: 'The topic filter drops this article. If it is relevant, choose “Relevant”, which keeps its story and corrects the filter.',
  unsupported: 'The model cannot find or learn boilerplate in this text.',
};
const KEY = 'parasift-key';
// The requests that change the label file.
const CHANGES = ['label', 'label-all', 'off-topic', 'finish', 'undo'];
// An article cannot be accepted in its first milliseconds on the screen, when the user has not seen it.
const GLANCE = 400;
const by = id => document.getElementById(id);

let key = '';
let article = null;
let chosen = 0;
// The other end of the selected range.
let anchor = 0;
let curve = [];
let waiting = 0;
let listed = '';
let advancing = false;
let last = Promise.resolve();

// ---- server requests

class NoServer extends Error {}

async function ask(question, what = {}) {
  const loss = CHANGES.includes(question) ? 'Your last change was not saved. ' : '';
  let answer;
  try {
    answer = await fetch('api/' + question, {
      method: 'POST',
      headers: { 'Content-Type': 'application/json', Authorization: 'Bearer ' + key },
      body: JSON.stringify(what),
    });
  } catch (e) {
    throw new NoServer(loss + 'The server does not answer. To continue, run parasift label again and open its new link.');
  }
  const json = await answer.json();
  if (!answer.ok) throw new Error(loss + json.error);
  if (loss) by('tried').replaceChildren(); // it describes a model of the earlier labels
  return json;
}

// Runs tasks in order, so that each label is saved before the next key press takes effect.
function inTurn(task) {
  last = last.then(task).then(() => complain(''), e => complain(e.message));
  return last;
}

// Navigation is queued too, but does not clear the error message.
function move(task) {
  last = last.then(task);
}

// Leaves an article. A second request, as from a double click, is ignored until the next one has been seen.
function advance(task) {
  if (advancing) return;
  const set = now => {
    advancing = now;
    by('accept').ariaDisabled = now ? 'true' : null;
  };
  set(true);
  inTurn(task).then(() => setTimeout(set, GLANCE, false));
}

function complain(message) {
  by('message').hidden = !message;
  by('message').textContent = message;
}

function say(message) {
  by('status').textContent = message;
}

// Gets the key. If the link fails, this browser may have opened it before, and then its stored key works.
async function connect() {
  const token = location.hash.slice(1);
  key = localStorage.getItem(KEY) || '';
  if (!token) return;
  history.replaceState(null, '', location.pathname);
  try {
    key = (await ask('key', { token })).key;
    localStorage.setItem(KEY, key);
  } catch (refusal) {
    await ask('state').catch(() => { throw refusal; });
  }
}

async function start() {
  try {
    await connect();
    await show(await ask('next'));
  } finally {
    by('loading').hidden = true;
    by('article').removeAttribute('aria-busy');
  }
  state(await ask('state'));
}

// ---- the article

function make(tag, className, text) {
  const element = document.createElement(tag);
  if (className) element.className = className;
  if (text !== undefined) element.textContent = text;
  return element;
}

function count(number, noun) {
  return number.toLocaleString('en') + ' ' + noun + (number === 1 ? '' : 's');
}

async function show(next, at = 0) {
  article = next.allDone ? null : next;
  const list = by('article');
  list.replaceChildren();
  list.removeAttribute('aria-activedescendant');
  by('head').hidden = !article;
  if (!article) {
    list.append(make('p', 'welcome', 'All articles are labelled. Open “Model” to save the adapted model.'));
    return;
  }
  by('place').textContent = [article.site, article.id, article.done ? 'labelled' : ''].filter(Boolean).join(' · ');
  by('title').textContent = article.title;
  by('title').hidden = !article.title;
  by('notice').textContent = NOTICES[Object.keys(NOTICES).find(state => article[state])] || '';
  by('notice').hidden = !by('notice').textContent;
  by('keep-all').hidden = Boolean(article.offTopic);
  drawTopic();
  article.paragraphs.forEach((paragraph, i) => {
    const row = make('div', 'paragraph');
    row.id = 'p' + i;
    row.setAttribute('role', 'option');
    row.append(make('div', 'text', paragraph.text), make('div', 'note'));
    row.firstChild.dir = 'auto';
    // Shift would otherwise also select the text in between.
    row.addEventListener('mousedown', event => event.shiftKey && event.preventDefault());
    row.addEventListener('click', event => move(() => row.isConnected && choose(i, true, event.shiftKey)));
    list.append(row);
    draw(i);
  });
  by('head').scrollIntoView();
  choose(at, at > 0);
  list.focus({ preventScroll: true });
}

// Once the user keeps any paragraph of an off-topic article, the others get their own suggestions.
function suggestion(paragraph) {
  const storyKept = paragraph.own && article.paragraphs.some(other => other.label === 'on-topic' && other.sure);
  return storyKept ? paragraph.own : paragraph;
}

function shown(paragraph) {
  return paragraph.label || suggestion(paragraph).proposed;
}

function draw(i) {
  const paragraph = article.paragraphs[i];
  const suggested = suggestion(paragraph);
  const row = by('p' + i);
  const given = paragraph.label !== '';
  const label = shown(paragraph);
  const unsure = given && !paragraph.sure;
  row.dataset.label = label;
  row.className = 'paragraph ' + (unsure ? 'unsure' : given ? 'given' : suggested.doubt ? 'open doubt' : 'open');
  const verb = label === 'spam' ? 'drop' : 'keep';
  const note = row.querySelector('.note');
  note.replaceChildren();
  note.classList.remove('plain');
  if (unsure) {
    note.append(make('strong', '', 'unsure'));
  } else if (given) {
    note.append(make('strong', '', (label === 'spam' ? 'dropped' : 'kept') + (paragraph.kind ? ' · ' + paragraph.kind : '')));
  } else if (!article.blind) {
    const plain = label !== 'spam' && !suggested.doubt;
    note.classList.toggle('plain', plain);
    note.append(make(plain ? 'span' : 'strong', '', verb + '? '), Math.floor(100 * suggested.probability) + '%');
    if (!plain || i === chosen) note.append(make('span', 'why', suggested.reason));
  }
}

// Shows what the labels say about the whole article.
function drawTopic() {
  const given = paragraph => paragraph.label !== '' && paragraph.sure;
  by('relevant').ariaPressed = article.paragraphs.some(paragraph => given(paragraph) && paragraph.label === 'on-topic');
  by('off-topic').ariaPressed = article.paragraphs.every(paragraph => given(paragraph) && paragraph.kind === 'off-topic');
}

function selection() {
  return [Math.min(anchor, chosen), Math.max(anchor, chosen)];
}

function choose(i, scroll = true, extend = false) {
  if (!article) return;
  const before = chosen;
  chosen = Math.max(0, Math.min(article.paragraphs.length - 1, i));
  if (!extend) anchor = chosen;
  const [first, end] = selection();
  article.paragraphs.forEach((_, p) => by('p' + p).setAttribute('aria-selected', p >= first && p <= end));
  if (before < article.paragraphs.length) draw(before);
  draw(chosen);
  by('article').setAttribute('aria-activedescendant', 'p' + chosen);
  if (scroll) by('p' + chosen).scrollIntoView({ block: 'nearest' });
}

function take(answer) {
  answer.paragraphs.forEach((given, i) => Object.assign(article.paragraphs[i], given));
  answer.paragraphs.forEach((_, i) => draw(i));
  drawTopic();
  state(answer.state);
}

// ---- actions

async function label(name, kind = '', sure = true, [first, end] = selection()) {
  if (!article) return;
  take(await ask('label', { article: article.article, paragraph: first, last: end, label: name, kind, sure }));
  const which = first === end ? 'Paragraph ' + (first + 1) : 'Paragraphs ' + (first + 1) + ' to ' + (end + 1);
  say(which + ': ' + (sure ? (name === 'spam' ? 'dropped' : 'kept') + (kind ? ' as ' + kind : '') : 'unsure'));
  choose(end + 1);
}

async function labelArticle(question, what, result) {
  if (!article) return;
  take(await ask(question, { article: article.article, paragraph: chosen, ...what }));
  say(result + '. Press Enter for the next one, or Z to undo.');
}

function labelAll(name) {
  return labelArticle('label-all', { label: name }, 'Whole article ' + (name === 'spam' ? 'dropped' : 'kept'));
}

async function keepStory() {
  if (!article) return;
  const suggested = article.paragraphs.map(paragraph => (paragraph.own || paragraph).proposed);
  // An article without a kept paragraph would count as off-topic.
  const story = suggested.includes('on-topic') ? suggested : suggested.map(() => 'on-topic');
  await labelArticle('label-all', { label: 'on-topic', story }, 'Relevant: story kept');
}

async function finish() {
  if (!article) return;
  const answer = await ask('finish', { article: article.article, paragraph: chosen, shown: article.paragraphs.map(shown) });
  state(answer.state);
  await show(await ask('next'));
  say(article ? count(answer.state.done, 'article') + ' done. Next article, ' + count(article.paragraphs.length, 'paragraph') : 'All articles are done');
}

async function undo() {
  const answer = await ask('undo');
  if (answer.nothing) {
    say('Nothing to undo');
    return;
  }
  if (!article || article.article !== answer.article) {
    await show(await ask('article', { article: answer.article }), answer.paragraph);
    state(answer.state);
  } else {
    take(answer);
    choose(answer.paragraph);
  }
  say('Undone, paragraph ' + (answer.paragraph + 1));
}

async function skip() {
  if (article) await show(await ask('next', { skip: article.article }));
}

function doubtful() {
  if (!article) return;
  const after = article.paragraphs.findIndex((paragraph, i) => i > chosen && (paragraph.label ? !paragraph.sure : suggestion(paragraph).doubt));
  if (after >= 0) {
    choose(after);
  } else {
    say('No more uncertain paragraphs');
  }
}

const ACTIONS = {
  ArrowDown: extend => move(() => choose(chosen + 1, true, extend)),
  ArrowUp: extend => move(() => choose(chosen - 1, true, extend)),
  n: () => move(doubtful),
  k: () => inTurn(() => label('on-topic')),
  d: () => inTurn(() => label('spam')),
  e: () => inTurn(() => article && label('spam', '', true, [selection()[0], article.paragraphs.length - 1])),
  r: () => inTurn(keepStory),
  o: () => inTurn(() => labelArticle('off-topic', {}, 'Off-topic: whole article dropped')),
  a: () => inTurn(() => article?.offTopic ? keepStory() : labelAll('on-topic')),
  x: () => inTurn(() => labelAll('spam')),
  u: () => inTurn(() => article && label(shown(article.paragraphs[chosen]), '', false)),
  z: () => inTurn(undo),
  s: () => advance(skip),
  t: () => toggle(),
  Enter: () => advance(finish),
  '?': () => by('help').showModal(),
};
KINDS.forEach((kind, i) => { ACTIONS[i + 1] = () => inTurn(() => label('spam', kind)); });

document.addEventListener('keydown', event => {
  const onButton = event.target.closest('button, a') && (event.key === 'Enter' || event.key === ' ');
  if (event.repeat && !event.key.startsWith('Arrow')) {
    if (onButton) event.preventDefault();
    return;
  }
  if (event.ctrlKey || event.metaKey || event.altKey || onButton || by('help').open) return;
  const action = ACTIONS[event.key.length === 1 ? event.key.toLowerCase() : event.key];
  if (action) {
    event.preventDefault();
    action(event.shiftKey);
  }
});

// After a click or tap, focus returns to the article so that the shortcuts keep working.
function press(button, key) {
  button.addEventListener('click', event => {
    if (event.detail) by('article').focus({ preventScroll: true });
    const isDoubleClick = event.detail > 1 && (key === 'Enter' || key === 's');
    if (!isDoubleClick) ACTIONS[key]();
  });
}

document.querySelectorAll('[data-key]').forEach(button => press(button, button.dataset.key));
KINDS.forEach((kind, i) => {
  const button = make('button', '', kind + ' ');
  button.type = 'button';
  button.append(make('kbd', '', String(i + 1)));
  button.setAttribute('aria-keyshortcuts', String(i + 1));
  press(button, i + 1);
  by('kinds').append(button);
});

// ---- the model panel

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
      + (now.accepted ? ' on accepted suggestions: not a test' : ' on held-out articles');
    by('sentence').textContent = 'Cross-validated on ' + count(figure.articles, 'article')
      + ', spam F1 is ' + digits(figure.after) + range + ' and ' + percent(figure.keptAfter) + ' of the story paragraphs are kept'
      + '. The original model scores ' + digits(figure.before) + ' and keeps ' + percent(figure.keptBefore) + '.'
      + (hasGain(figure) ? '' : ' Your labels have not improved it on held-out articles yet.')
      + (now.accepted ? ' This is not an independent test: ' + now.accepted.toLocaleString('en') + ' of ' + count(now.labels, 'label')
        + ' are suggestions that you accepted. To measure accuracy, label other articles with --blind.' : '');
    curve = curve.filter(point => point.articles < now.learned);
    curve.push({ ...figure, known: figure.gainKnown && !now.accepted, articles: now.learned });
  } else {
    curve = [];
    by('sentence').textContent = 'Scores appear after you label four distinct articles that the model was not trained on.';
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
    button.addEventListener('click', () => inTurn(async () => show(await ask('article', { article: one.article }))));
    item.append(button);
    return item;
  }));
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
    mark('text', { x: 30, y: 10 }, 'Gain over the original model'),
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

async function tryIt(anyway = false) {
  by('tried').replaceChildren(make('p', '', 'Training on your labels…'));
  try {
    const tried = await ask('try', { anyway });
    state(tried.state);
    const parts = [];
    if (tried.state.figure) {
      const table = make('table', 'figures');
      const head = make('thead');
      const names = make('tr');
      names.append(make('th', '', tried.state.accepted ? 'Agreement with your labels' : 'Held-out articles'), make('th', '', 'Before'), make('th', '', 'After'));
      head.append(names);
      const row = make('tr');
      row.append(make('th', '', 'Spam F1'), make('td', '', digits(tried.state.figure.before)), make('td', '', digits(tried.state.figure.after)));
      const body = make('tbody');
      const story = make('tr');
      story.append(make('th', '', 'Story kept'), make('td', '', percent(tried.state.figure.keptBefore)), make('td', '', percent(tried.state.figure.keptAfter)));
      body.append(row, story);
      table.append(head, body);
      parts.push(table, make('p', '', tried.state.figure.sentence.replace(/^./, first => first.toUpperCase())));
    }
    if (tried.leftOut) parts.push(make('p', '', 'Training left out ' + count(tried.leftOut, 'dropped paragraph') + ' whose wording is that of the story, such as an appended article.'));
    tried.missed.forEach(group => parts.push(make('p', '', 'The model does not follow ' + group)));
    if (!tried.model) {
      const save = make('button', '', 'Save anyway');
      save.type = 'button';
      save.id = 'anyway';
      save.addEventListener('click', () => {
        by('try').focus();
        inTurn(() => tryIt(true));
      });
      const refusal = 'The adapted model ' + tried.objection + ', so it was not saved. Check your labels, or label a few more articles.';
      const choice = make('p');
      choice.append(save);
      parts.unshift(make('p', '', refusal), choice);
    } else {
      if (tried.objection) parts.push(make('p', '', 'The adapted model ' + tried.objection + '.'));
      else if (tried.unknown) parts.push(make('p', '', 'It is not yet clear whether the adapted model is better. Review its changes below before you use it.'));
      const box = make('div', 'command');
      const copy = make('button', '', 'Copy');
      copy.type = 'button';
      copy.addEventListener('click', async () => {
        await navigator.clipboard.writeText(tried.command);
        copy.textContent = 'Copied';
      });
      box.append(make('code', '', tried.command), copy);
      parts.push(make('p', '', 'Saved to ' + tried.model + '. To clean your articles with it, run:'), box);
    }
    parts.push(make('p', '', 'Out of ' + count(tried.paragraphs, 'paragraph') + ', the adapted model drops ' + tried.dropped + ' that the original kept, and keeps ' + tried.kept + ' that it dropped.'));
    const changes = make('ul', 'changes');
    tried.changes.forEach(change => {
      const item = make('li', change.dropped ? 'dropped' : '');
      item.append(make('strong', '', change.dropped ? 'drops ' : 'keeps '), make('span', '', change.text.slice(0, 300)));
      changes.append(item);
    });
    parts.push(changes);
    by('tried').replaceChildren(...parts);
  } catch (e) {
    by('tried').replaceChildren(make('p', '', e.message));
  }
  by('try').removeAttribute('aria-disabled');
}

by('try').addEventListener('click', () => {
  if (by('try').hasAttribute('aria-disabled')) return;
  by('try').setAttribute('aria-disabled', 'true');
  inTurn(() => tryIt());
});
by('panel-open').addEventListener('click', toggle);
by('help-open').addEventListener('click', () => by('help').showModal());
by('end').addEventListener('click', () => inTurn(async () => {
  by('help').close();
  // The server may stop before it answers.
  await ask('end').catch(e => { if (!(e instanceof NoServer)) throw e; });
  article = null;
  by('head').hidden = true;
  by('article').replaceChildren(make('p', 'welcome', 'The server has stopped. You can close this page.'));
}));
// The link of a restarted server differs only in its fragment, for which a browser loads no new page.
addEventListener('hashchange', () => location.reload());
inTurn(start);
