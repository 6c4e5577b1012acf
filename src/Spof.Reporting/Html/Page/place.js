// @ts-check
// Keeps the reader's place when the page is rendered again: what is expanded, the focus, the scroll position and the search boxes.

/** @type {Set<unknown>} The keys of the lists and disclosures that the reader has expanded. */
const openKeys = new Set();

/** @type {WeakMap<Element, () => Content>} */
const regionContents = new WeakMap();

/**
 * Creates a part of a view that is rendered again for each key typed. The search box stays outside, because an input method
 * and the undo history work only while it remains in the document.
 * @param {() => Content} createContent
 * @returns {HTMLElement}
 */
function createSearchRegion(createContent) {
  const region = h('div.region', createContent());
  regionContents.set(region, createContent);
  return region;
}

function updateSearchRegions() {
  document.querySelectorAll('.region').forEach(region => fillElement(region, regionContents.get(region)?.()));
}

/**
 * @param {'key' | 'node'} name The name of a data attribute.
 * @param {string | undefined} value
 * @returns {HTMLElement | null}
 */
const findByData = (name, value) => value === undefined ? null : document.querySelector(`[data-${name}="${CSS.escape(value)}"]`);

/** @returns {HTMLElement | null} The card or domain that has the focus, or else the selected one. */
const findCurrentNode = () => document.querySelector('[data-node]:focus') ?? document.querySelector('[data-node][aria-pressed=true]');

/**
 * Renders the page, and then restores the focus and the scroll positions. The current card stays where it is on the screen.
 * @param {() => void} renderPage
 */
function keepPlace(renderPage) {
  const focused = /** @type {HTMLElement} */ (document.activeElement), card = findCurrentNode();
  const cardTop = card?.getBoundingClientRect().top ?? -1, pageTop = scrollY;
  const panes = ['.scroll', '.side', '.selection'].map(selector => {
    const pane = document.querySelector(selector);
    return { selector, left: pane?.scrollLeft, top: pane?.scrollTop };
  });

  renderPage();

  panes.forEach(({ selector, left, top }) => document.querySelector(selector)?.scrollTo({ left, top }));
  const sameCard = findByData('key', card?.dataset.key) ?? findByData('node', card?.dataset.node);
  if (sameCard && cardTop >= 0 && cardTop < innerHeight) scrollBy(0, sameCard.getBoundingClientRect().top - cardTop);
  else scrollTo(0, pageTop);
  if (focused !== document.body && !focused.isConnected) {
    const next = findByData('key', focused.dataset.key) ?? findByData('key', 'lose') ?? sameCard ?? document.querySelector('[aria-current]');
    /** @type {HTMLElement} */ (next).focus({ preventScroll: true });
  }
}
