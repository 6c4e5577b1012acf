// @ts-check
// The view "Estimates": the cost and gain of each fix, downtime and load.

/**
 * @param {Target} target
 * @returns {HTMLElement}
 */
function createEstimatesView(target) {
  const getCells = (/** @type {Fix} */ fix) => [
    keepWordsWhole(fix.name),
    [
      h('p', fix.text), fix.caution && h('p.faint', fix.caution),
      fix.model && createButton(undefined, 'Simulate failure with this fix', () => showFailure(target, [fix.node], { fix: fix.id }), { class: 'link' }),
    ],
    keepWordsWhole(fix.gain),
    fix.cost,
  ];
  return h('div.stack',
    target.fixes.length > 0 && h('section.sheet.fixes', h('h2', 'Fixes, in the order of the risks'),
      h('p.faint', 'One unit is the cost of one more instance of a service. "spof advise --prices" uses your own prices.'),
      createTable(['Component', 'Fix', 'Gain', 'Cost'], target.fixes, getCells)),
    target.estimates.map(createSection));
}
