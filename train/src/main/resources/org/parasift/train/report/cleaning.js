
'use strict';
// The controls of the cleaning report. Article text is already in the page and is never parsed as markup.

const PAGE = 20;
const by = id => document.getElementById(id);
const all = (selector, parent = document) => [...parent.querySelectorAll(selector)];
const number = value => value.toLocaleString('en');
const boxes = all('.articles input');
const file = by('rescue').dataset.file;
const ticked = new Set(); // percent-encoded ids
let saved = true;

function update() {
  const threshold = document.querySelector('[name=threshold]:checked');
  const onlyThreshold = !ticked.size && !threshold.defaultChecked;
  boxes.forEach(box => { box.checked = ticked.has(box.value); }); // records with the same id are kept together
  by('selection').hidden = !ticked.size;
  by('ticked').textContent = number(ticked.size) + ' ticked';
  all('.save').forEach(button => { button.disabled = !ticked.size; });
  by('save-step').hidden = onlyThreshold;
  by('options').textContent = (onlyThreshold ? '' : ' --keep-ids ' + file)
    + ('default' in threshold.dataset ? '' : ' --topic-threshold ' + threshold.value);
  by('copy').textContent = 'Copy';
}

function tick(chosen, on) {
  chosen.forEach(box => on ? ticked.add(box.value) : ticked.delete(box.value));
  saved = !ticked.size;
  update();
}

function selectThreshold(value) {
  by('marker').setAttribute('x', 100 * value + '%');
  by('marker').lastChild.textContent = 'drop ' + value;
  for (const [list, change] of [['dropped', 'kept'], ['review', 'dropped']]) {
    all('li', by(list)).forEach(item => {
      const fate = Number(item.dataset.probability) < value ? 'dropped' : 'kept';
      item.querySelector('em').textContent = fate === change ? ' · ' + fate + ' at ' + value : '';
    });
  }
  update();
}

function save() {
  const ids = [...ticked].map(id => decodeURIComponent(id.replaceAll('+', ' ')).replace(/\r\n?|\n/g, ' ') + '\n');
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob(ids, { type: 'text/plain;charset=utf-8' }));
  link.download = file;
  link.click();
  saved = true;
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

// Adds search and paging to a list of articles.
function browse(section) {
  const fold = text => text.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase();
  const items = all('li', section);
  const texts = items.map(item => fold(all('b, bdi, p', item).map(part => part.textContent).join(' ')));
  const search = section.querySelector('[type=search]');
  const more = section.querySelector('.more');
  let limit = PAGE;
  const show = () => {
    const words = fold(search.value).split(/\s+/);
    let matches = 0;
    items.forEach((item, i) => { item.hidden = !words.every(word => texts[i].includes(word)) || ++matches > limit; });
    more.hidden = matches <= limit;
    section.querySelector('[role=status]').textContent =
      matches ? 'Showing ' + number(Math.min(limit, matches)) + ' of ' + number(matches) : 'No listed article matches';
  };
  search.addEventListener('input', () => { limit = PAGE; show(); });
  more.addEventListener('click', () => { limit += 5 * PAGE; show(); });
  section.querySelector('.all').addEventListener('click', () => tick(all('li:not([hidden]) input', section), true));
  show();
}

all('.control').forEach(control => { control.hidden = false; });
all('.listing').filter(section => section.querySelector('li')).forEach(browse);
boxes.forEach(box => box.addEventListener('change', () => tick([box], box.checked)));
all('[name=threshold]').forEach(radio => radio.addEventListener('change', () => selectThreshold(Number(radio.value))));
all('.save').forEach(button => button.addEventListener('click', save));
by('clear').addEventListener('click', () => tick(boxes, false));
by('copy').addEventListener('click', copy);
addEventListener('beforeunload', event => { if (!saved) event.preventDefault(); });
update();
