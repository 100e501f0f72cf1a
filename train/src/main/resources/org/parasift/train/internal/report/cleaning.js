
'use strict';
// The controls of the cleaning report. Article text is already in the page and is never parsed as markup.

const PREVIEW = 5; // articles shown at first, so that the paragraphs are not far down
const PAGE = 20;
const by = id => document.getElementById(id);
const all = (selector, parent = document) => [...parent.querySelectorAll(selector)];
const number = value => value.toLocaleString('en');
const boxes = all('.articles input');
const ruleBoxes = all('.doubt input');
const LISTS = ['keep', 'drop']; // each has an option, such as --keep-ids, and a file
const file = list => by('rescue').dataset[list];
const ticked = new Map(); // the list of each percent-encoded line of an id file
const unsaved = new Set(); // the lists that neither the browser nor a file has stored
const storageKey = 'parasift-report-' + fingerprint();

const selectedThreshold = () => document.querySelector('[name=threshold]:checked');
const shellQuote = text => "'" + text.replaceAll("'", "'\\''") + "'";
const rule = box => ' --' + box.name + '=' + shellQuote(box.value);
const idsIn = list => [...ticked.keys()].filter(id => ticked.get(id) === list);
const tickedRules = () => ruleBoxes.filter(box => box.checked).map(rule);

// Ignores case, accents, invisible characters, and the shape of quotation marks, dashes and spaces.
const fold = text => text.replace(/[‘’‚‛‹›ʼ´`]/g, "'").replace(/[“”„‟«»]/g, '"')
  .normalize('NFKD').replace(/[\p{M}\p{Cf}]/gu, '').replace(/\p{Pd}/gu, '-').replace(/\s+/g, ' ').toLowerCase();

// Splits a search into terms. Words in quotation marks are one term, and must appear in that order.
function searchTerms(query) {
  const terms = fold(query).replace(/[「」『』]/g, '"').matchAll(/"([^"]*)"?|'(.+?)'(?=\s|$)|[^\s"]+/g);
  return [...terms].map(term => (term[1] ?? term[2] ?? term[0]).trim()).filter(Boolean);
}

// Identifies this report. All local files may share one storage, and the same id can be another article in another report.
function fingerprint() {
  const text = by('command').textContent + all('.articles li').map(item => item.dataset.probability).join()
    + all('.articles b').map(title => title.textContent).join()
    + [...boxes, ...ruleBoxes].map(box => box.value).join();
  let hash = 0;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash, 31) + text.charCodeAt(i) | 0;
  return hash;
}

// Stores the ticks and the threshold in the browser, and returns whether that is allowed.
function remember() {
  try {
    const state = { articles: [...ticked], rules: tickedRules(), threshold: selectedThreshold()?.value };
    localStorage.setItem(storageKey, JSON.stringify(state));
    return true;
  } catch (denied) {
    return false;
  }
}

function recall() {
  let state;
  try {
    state = JSON.parse(localStorage.getItem(storageKey));
  } catch (denied) {
    return;
  }
  if (!state) return;
  ticked.clear();
  state.articles?.forEach(([id, list]) => ticked.set(id, list));
  all('[name=threshold]').forEach(radio => { radio.checked = radio.value === state.threshold; });
  ruleBoxes.forEach(box => { box.checked = state.rules?.includes(rule(box)); });
  if (state.threshold) showThreshold(Number(state.threshold));
  update();
}

// Returns the option for the selected topic threshold, or for that of the run if the page offers no choice.
function thresholdOption() {
  const selected = selectedThreshold();
  if (selected && 'default' in selected.dataset) return '';
  const value = selected?.value ?? by('rescue').dataset.threshold;
  return value ? ' --topic-threshold ' + value : '';
}

function update() {
  const rules = tickedRules();
  const count = ticked.size + rules.length;
  boxes.forEach(box => { box.checked = ticked.get(box.value) === box.name; }); // records with the same id go together
  by('selection').hidden = !count;
  by('ticked').textContent = number(count) + ' ticked';
  const used = LISTS.filter(list => idsIn(list).length);
  all('.save').forEach(button => { button.hidden = button.disabled = !used.includes(button.dataset.list); });
  LISTS.forEach(list => { by(list + '-step').hidden = !used.includes(list); });
  const options = used.map(list => ' --' + list + '-ids ' + file(list)).join('') + thresholdOption() + rules.join('');
  all('.options').forEach(span => { span.textContent = options; });
  by('copy').textContent = 'Copy';
}

function tick(chosen, on) {
  chosen.forEach(box => on ? ticked.set(box.value, box.name) : ticked.delete(box.value));
  unsaved.clear();
  if (!remember()) ticked.forEach(list => unsaved.add(list));
  update();
}

function showThreshold(value) {
  by('marker').setAttribute('x', 100 * value + '%');
  by('marker').lastChild.textContent = 'drop ' + value;
  for (const [list, change] of [['dropped', 'kept'], ['review', 'dropped']]) {
    all('#' + list + ' li[data-probability]').forEach(item => {
      const fate = Number(item.dataset.probability) < value ? 'dropped' : 'kept';
      item.querySelector('em').textContent = fate === change ? ' · ' + fate + ' at ' + value : '';
    });
  }
  update();
}

function save(list) {
  const ids = idsIn(list).map(id => decodeURIComponent(id.replaceAll('+', ' ')) + '\n');
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob(ids, { type: 'text/plain;charset=utf-8' }));
  link.download = file(list);
  link.click();
  unsaved.delete(list);
  by('rescue').scrollIntoView();
}

async function copy() {
  getSelection().selectAllChildren(by('command'));
  try {
    await navigator.clipboard.writeText(by('command').textContent);
    by('copy').textContent = 'Copied';
  } catch (denied) {
    by('copy').textContent = 'Press Ctrl-C';
  }
}

// Rates a text: 2 if it has the term as whole words, 1 if only within other words, and otherwise 0.
function rate(folded, term) {
  const isLetter = character => /[\p{L}\p{N}]/u.test(character ?? '');
  let rating = 0;
  for (let at = folded.indexOf(term); at >= 0 && rating < 2; at = folded.indexOf(term, at + 1)) {
    rating = isLetter(folded[at - 1]) || isLetter(folded[at + term.length]) ? 1 : 2;
  }
  return rating;
}

// Rates how well a text matches a search. The whole phrase adds to the ratings of its words.
function relevance(text, words) {
  const folded = fold(text);
  return [words.join(' '), ...words].reduce((sum, term) => sum + rate(folded, term), 0);
}

// Divides each paragraph into passages that overlap by half, so that no phrase is cut in all of them.
function passages(text) {
  return text.split('\n').flatMap(line => {
    const halves = line.match(/.{1,120}(?=\s|$)|.{1,120}/gu) ?? [];
    return halves.length < 2 ? halves : halves.slice(1).map((half, i) => halves[i] + half);
  });
}

// Returns a paragraph that quotes a passage, with the words highlighted.
function excerpt(passage, terms) {
  const words = terms.flatMap(term => term.split(' '));
  const paragraph = Object.assign(document.createElement('p'), { className: 'excerpt', dir: 'auto' });
  for (const token of passage.split(/([\s、。，]+)/)) {
    const matches = words.some(each => fold(token).includes(each));
    paragraph.append(matches ? Object.assign(document.createElement('mark'), { textContent: token }) : token);
  }
  return paragraph;
}

// Quotes the passage that matches best, unless the article's title, site, id and lead already show as much.
function explainMatch(item, words) {
  const visible = all('b, bdi, p', item).map(part => part.textContent).join(' ');
  const text = item.querySelector('blockquote')?.textContent ?? '';
  const [shown, whole] = [visible, text].map(fold);
  const missing = words.filter(word => rate(shown, word) < rate(whole, word));
  const explains = passage => !missing.length || missing.some(word => rate(fold(passage), word) > rate(shown, word));
  let best = { passage: '', rating: missing.length ? 0 : relevance(visible, words) };
  for (const passage of passages(text).filter(explains)) {
    const rating = relevance(passage, words);
    if (rating > best.rating) best = { passage, rating };
  }
  if (best.passage) item.querySelector('details').before(excerpt(best.passage, words));
}

// Adds search and paging to a list of articles. Returns a function that runs a search and counts its matches.
function browse(section) {
  const items = all('li', section);
  const texts = []; // folded at the first search
  const text = i => texts[i] ??= fold(all('b, bdi, .problem, blockquote', items[i]).map(part => part.textContent).join(' '));
  const search = section.querySelector('[type=search]');
  const more = section.querySelector('.more');
  let limit = PREVIEW;
  const show = () => {
    const words = searchTerms(search.value);
    let matches = 0;
    items.forEach((item, i) => { item.hidden = !words.every(word => text(i).includes(word)) || ++matches > limit; });
    all('.excerpt', section).forEach(old => old.remove());
    if (words.length) items.filter(item => !item.hidden).forEach(item => explainMatch(item, words));
    const phrase = /[\p{L}\p{N}]/u.test(search.value) ? shellQuote(search.value.trim()) : 'PHRASE';
    all('.phrase', section).forEach(span => { span.textContent = phrase; });
    more.hidden = matches <= limit;
    section.querySelector('[role=status]').textContent =
      matches ? 'Showing ' + number(Math.min(limit, matches)) + ' of ' + number(matches) : 'No listed article matches';
    return matches;
  };
  search.addEventListener('input', () => { limit = PAGE; show(); });
  more.addEventListener('click', () => { limit += 5 * PAGE; show(); });
  all('.all', section).forEach(button => button.addEventListener('click', () => {
    const shown = all('li:not([hidden]) [name=' + button.dataset.list + ']', section);
    tick(shown.filter(box => ticked.get(box.value) !== 'keep'), true); // an article to keep is never dropped in bulk
  }));
  show();
  section.classList.add('paged');
  return query => {
    search.value = query;
    limit = query ? PAGE : PREVIEW;
    return show();
  };
}

// Runs one search in every list, and shows only those with matches.
function searchAll(searches) {
  const query = by('find').value;
  const links = [];
  for (const [section, search] of searches) {
    const matches = search(query);
    section.hidden = query.trim() && !matches;
    const textContent = section.dataset.heading + ': ' + number(matches);
    if (matches) links.push(Object.assign(document.createElement('a'), { href: '#' + section.id, textContent }));
  }
  const none = links.length ? '' : 'No listed article matches. ';
  const coverage = document.querySelector('.coverage') ? 'This run is too large to search every text; see the note above each list.' : '';
  by('found').replaceChildren(...query.trim() ? [...links, none + coverage] : []);
}

all('.control').forEach(control => { control.hidden = false; });
const searches = new Map(all('.listing').map(section => [section, browse(section)]));
by('find').addEventListener('input', () => searchAll(searches));
boxes.forEach(box => box.addEventListener('change', () => tick([box], box.checked)));
ruleBoxes.forEach(box => box.addEventListener('change', () => {
  remember();
  update();
}));
all('[name=threshold]').forEach(radio => radio.addEventListener('change', () => {
  remember();
  showThreshold(Number(radio.value));
}));
all('.save').forEach(button => button.addEventListener('click', () => save(button.dataset.list)));
by('clear').addEventListener('click', () => {
  ruleBoxes.forEach(box => { box.checked = false; });
  tick(boxes, false);
});
by('copy').addEventListener('click', copy);
addEventListener('beforeunload', event => { if (unsaved.size) event.preventDefault(); });
addEventListener('storage', recall); // the same report in another tab
recall();
update();
