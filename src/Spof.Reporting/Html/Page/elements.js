// Helpers that create DOM elements. Strings are always inserted as text nodes, so a scanned name cannot inject markup.

const getById = id => /** @type {HTMLElement} */ (document.getElementById(id));

function populateElement(element, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === 'function') element.addEventListener(name, value);
    else if (value !== undefined) element.setAttribute(name, value);
  }
  element.append(...children.flat(Infinity).filter(child => child));
  return element;
}

/** Replaces the children of an element. */
function fillElement(element, content) {
  element.replaceChildren();
  populateElement(element, {}, [content]);
}

/**
 * Creates an HTML element, for example `h('p.lead', { id: 'x' }, 'text')`. The attributes are optional. An attribute whose
 * value is a function is added as an event listener.
 */
function h(selector, ...rest) {
  const [tag, ...classes] = selector.split('.');
  const attributes = rest[0]?.constructor === Object ? rest.shift() : {};
  return populateElement(document.createElement(tag), { class: classes.join(' ') || undefined, ...attributes }, rest);
}

const createSvgElement = (tag, attributes, ...children) => populateElement(document.createElementNS('http://www.w3.org/2000/svg', tag), attributes, children);

/** Creates a button. The key is used to restore the focus after the page is rendered again. */
const createButton = (key, label, click, attributes = {}) => h('button', { type: 'button', 'data-key': key, click, ...attributes }, label);

const ICONS = {
  workload: 'M12 3l8 4.5v9L12 21l-8-4.5v-9zM4 7.5l8 4.5l8-4.5M12 12v9',
  database: 'M5 6a7 3 0 1 0 14 0a7 3 0 1 0-14 0v12a7 3 0 0 0 14 0V6M5 12a7 3 0 0 0 14 0',
  cache: 'M13 3L5 14h6l-1 7l9-11h-7z',
  broker: 'M3 7h18v10H3zM8 7v10M13 7v10',
  gateway: 'M3 12h18M8 12l5-7h8M8 12l5 7h8',
  thirdparty: 'M7 18a4 4 0 0 1 0-8a5.5 5.5 0 0 1 10.5 1a3.5 3.5 0 0 1 0 7z',
  secretstore: 'M6 11h12v9H6zM9 11V7a3 3 0 0 1 6 0v4',
  scheduler: 'M4 12a8 8 0 1 0 16 0a8 8 0 1 0-16 0M12 7v5l3 2',
  node: 'M4 4h16v7H4zM4 13h16v7H4zM7 7.5h2M7 16.5h2',
};
const DRAWN_AS = { objectstore: 'database', searchengine: 'database', volume: 'database', loadbalancer: 'gateway', dns: 'gateway', network: 'gateway', identityprovider: 'secretstore' };

const createIcon = kind => createSvgElement('svg', { class: 'icon', viewBox: '0 0 24 24', 'aria-hidden': true }, createSvgElement('path', { d: ICONS[DRAWN_AS[kind] ?? kind] ?? ICONS.node }));

const MAX_WHOLE_WORD_LENGTH = 32;

/** Lets a text wrap only at its spaces. A word that may not fit any line can also wrap after its separators. */
const keepWordsWhole = text => text.split(/( )/).flatMap(word => {
  if (word.length <= MAX_WHOLE_WORD_LENGTH) return /\w[-/]/.test(word) ? [h('span.word', word)] : [word];
  return word.split(/(?<=[._/:])/).flatMap((part, i) => i ? [h('wbr'), part] : [part]);
});

/** Creates a badge that shows a state by shape, label and color. */
const createBadge = (tone, word) => h(`span.mark.${tone}`, h('i', { 'aria-hidden': true }), word);

/**
 * Appends the first `size` items to the container, and returns a button that appends the others. A printed page has all. A list
 * with the same key stays expanded.
 */
function appendPaged(container, items, draw, size, key) {
  const append = some => some.forEach(item => container.append(draw(item)));
  const rest = isPrinting || openKeys.has(key) ? [] : items.slice(size);
  append(items.slice(0, items.length - rest.length));
  const more = rest.length > 0 && createButton(undefined, `Show ${rest.length} more`, () => {
    openKeys.add(key);
    append(rest);
    more.hidden = true;
  }, { class: 'more' });
  return more;
}

/** @param {unknown} key */
function createPagedList(selector, items, draw, size, key = items) {
  const list = h(selector);
  return [list, appendPaged(list, items, draw, size, key)];
}

/** Creates an element that the user can expand. Its content is created when it is first shown. One with the same key stays open. */
function createDisclosure(key, summary, createContent) {
  const isOpen = !isPrinting && openKeys.has(key), content = h('div', isOpen && createContent());
  const toggle = ({ target }) => {
    if (target.open) openKeys.add(key);
    else openKeys.delete(key);
    if (!content.hasChildNodes()) fillElement(content, createContent());
  };
  return h('details', { open: isOpen ? '' : undefined, toggle }, h('summary', summary), content);
}

/**
 * Creates a drop-down list. Each option is a value and its label.
 * @param {(value: string) => void} choose
 */
const createSelect = (key, label, options, chosen, choose) => h('select', { 'aria-label': label, 'data-key': key, change: event => choose(event.target.value) },
  options.map(([value, text]) => h('option', { value, selected: value === chosen ? '' : undefined }, text)));

/** Creates a search box for a URL parameter. Typing updates only the search regions. */
const createSearchBox = (key, label) =>
  h('input', { type: 'search', value: state.get(key) ?? '', placeholder: label, 'aria-label': label, 'data-key': key, input: event => search(key, event.target.value) });

const containsAll = (text, lowercaseWords) => lowercaseWords.every(word => text.toLowerCase().includes(word));

const formatCount = (count, noun) => `${count} ${noun}${count === 1 ? '' : 's'}`;

const decodeBase64 = text => Uint8Array.fromBase64?.(text) ?? Uint8Array.from(atob(text), c => c.charCodeAt(0));
