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

function grouped(number) {
  return number.toLocaleString('en');
}

function count(number, noun) {
  return grouped(number) + ' ' + noun + (number === 1 ? '' : 's');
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
  by('still-dropped').hidden = true;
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
  by('still-dropped').hidden = true;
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
  const suggested = article.paragraphs.map(paragraph => paragraph.story);
  // An article without a kept paragraph would count as off-topic.
  const story = suggested.includes('on-topic') ? suggested : suggested.map(() => 'on-topic');
  await labelArticle('label-all', { label: 'on-topic', story }, 'Relevant: story kept');
  const dropped = article.paragraphs.filter((paragraph, i) => story[i] === 'on-topic' && paragraph.label === 'spam' && paragraph.sure);
  if (dropped.length) {
    by('still-dropped').textContent = 'Relevant: the story is kept, except for ' + count(dropped.length, 'paragraph')
      + ' that you dropped yourself. To keep a paragraph, select it and choose “Keep”.';
    by('still-dropped').hidden = false;
    say(by('still-dropped').textContent);
  }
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

// Returns the shortcut that a key stands for. A key that types no Latin letter, as on a Russian or Greek layout, and
// a key of the number row count by their position on a US keyboard.
function shortcut(event) {
  const typed = event.key.length === 1 ? event.key.toLowerCase() : event.key;
  if (Object.hasOwn(ACTIONS, typed)) return typed;
  if (/^Digit/.test(event.code) && !event.shiftKey) return event.code.at(-1);
  const isLatin = /^[\p{Script=Latin}\p{ASCII}]$/u.test(event.key);
  return /^Key/.test(event.code) && !isLatin ? event.code.at(-1).toLowerCase() : '';
}

document.addEventListener('keydown', event => {
  const onButton = event.target.closest('button, a') && (event.key === 'Enter' || event.key === ' ');
  if (event.repeat && !event.key.startsWith('Arrow')) {
    if (onButton) event.preventDefault();
    return;
  }
  if (event.ctrlKey || event.metaKey || event.altKey || onButton || by('help').open) return;
  const action = ACTIONS[shortcut(event)];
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
// By then, panel.js has been loaded too.
addEventListener('DOMContentLoaded', () => inTurn(start));
