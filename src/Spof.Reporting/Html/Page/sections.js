// @ts-check
// Draws the parts that several views share: tables, lists of checks and questions, and text to copy.

const ROWS_SHOWN = 30, DETAILS_SHOWN = 10;

/** The milliseconds for which a button says that it has copied its text. */
const COPIED_DURATION = 1500;

/** @type {Record<string, string>} */
const ITEM_LABELS = { up: 'ok', warning: 'incomplete', error: 'missing', open: 'question' };

/**
 * Creates a table.
 * @template T
 * @param {string[]} head
 * @param {T[]} rows
 * @param {(row: T) => Content[]} getCells
 * @param {{ size?: number, key?: unknown }} paging See `appendPaged`.
 * @returns {Content}
 */
function createTable(head, rows, getCells, { size = ROWS_SHOWN, key = rows } = {}) {
  const body = h('tbody');
  const createRow = (/** @type {T} */ row) => h('tr', getCells(row).map((cell, i) => h('td', { 'data-label': head[i] }, cell)));
  const more = appendPaged(body, rows, createRow, size, key);
  return [h('table', h('thead', h('tr', head.map(name => h('th', { scope: 'col' }, name)))), body), more];
}

/**
 * Returns a sentence about the items that the page does not hold, or false if it holds all.
 * @param {number} held
 * @param {number} count
 * @param {string} noun
 * @returns {Content}
 */
const describeOmitted = (held, count, noun) => count > held && h('p.faint', `${count - held} more ${noun} are in the JSON result.`);

/**
 * Shows text with a button that copies it. Invisible characters are shown as dots, and are copied unchanged.
 * @param {string} text
 * @param {string} label
 * @returns {HTMLElement}
 */
function createCopyBox(text, label) {
  const shown = h('pre', text.replace(/\r(?=\n)|\uFEFF/g, '').replace(/(?![\t\n])[\p{Cc}\p{Cf}]/gu, '·'));
  const button = createButton(undefined, label, async () => {
    try {
      await navigator.clipboard.writeText(text);
      button.textContent = 'Copied';
      setTimeout(() => button.textContent = label, COPIED_DURATION);
    } catch {
      // A frame, such as that of an editor, may deny access to the clipboard.
      getSelection()?.selectAllChildren(shown);
      button.textContent = 'Selected; copy it with the keyboard';
      button.addEventListener('blur', () => button.textContent = label, { once: true });
    }
  });
  return h('div.copy', shown, button);
}

/** @param {string} line */
const createListItem = line => h('li', keepWordsWhole(line));

/**
 * @param {Item} item
 * @returns {HTMLElement}
 */
const createItem = item => h('li',
  h('p', createBadge(item.tone, ITEM_LABELS[item.tone]), ' ', h('b', keepWordsWhole(item.title))),
  item.details.length > 0 && createPagedList('ul.plain.faint', item.details, createListItem, DETAILS_SHOWN),
  item.text && h('p.faint', keepWordsWhole(item.text)),
  item.question && createAnswerControl(item.question));

/**
 * @param {Section} section
 * @returns {HTMLElement}
 */
const createSection = ({ title, paragraphs, table, items }) => h('section.sheet',
  h('h2', title),
  createPagedList('div.paragraphs', paragraphs, (/** @type {string} */ text) => h('p', keepWordsWhole(text)), DETAILS_SHOWN),
  table && [createTable(table.head, table.rows, row => row.map(keepWordsWhole)), describeOmitted(table.rows.length, table.rowCount, 'rows')],
  items.length > 0 && createPagedList('ul.items', items, createItem, ROWS_SHOWN));
