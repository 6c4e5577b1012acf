// @ts-check
// The table "If this is down", with which the report opens.

/**
 * @param {DependencyRow} row
 * @returns {Content[]}
 */
function getDependencyCells(row) {
  const target = data.targets[row.target], name = keepWordsWhole(row.name);
  const isOnMap = !isPrinting && row.nodes.every(id => target?.nodes.has(id));
  return [
    isOnMap ? createButton(undefined, name, () => showFailure(target, row.nodes), { class: 'link', title: 'Simulate its failure on the map' }) : name,
    keepWordsWhole(row.loss),
    [h('span', row.redundancy), !isPrinting && row.question && createAnswerControl(row.question)],
  ];
}

/** @returns {Content} */
function createDependencyTable() {
  const { head, rows, shownCount, omittedCount } = data.dependencies;
  return rows.length > 0 && h('section.sheet.dependencies', { 'aria-label': 'Dependencies' },
    createTable(head, rows, getDependencyCells, { size: shownCount }),
    omittedCount > 0 && h('p.faint', `Not in this table: ${omittedCount} without a name or a proven loss. "spof routes" lists all.`));
}
