// @ts-check
// The printed report: the table of dependencies, the risks and the dependency map. No search or filter applies to it.

/**
 * @param {Target} target
 * @returns {Content} The map, with the simulation that is on the screen.
 */
function createPrintedMap(target) {
  const scene = createScene(target);
  return [
    h('section.sheet.printed-map', h('h2', data.targets.length > 1 ? `Dependency map of ${target.name}` : 'Dependency map'), createDependencyDiagram(scene)),
    createImpactPanel(scene),
  ];
}

function renderPaper() {
  const paper = getById('paper'), { noteCount } = data.risks;
  isPrinting = true;
  fillElement(paper, h('div.stack',
    createDependencyTable(),
    createRiskList('risk'),
    data.targets.map(createPrintedMap),
    data.about.filter(section => section.isPrinted).map(createSection),
    h('p.faint', `The HTML report also has ${noteCount ? `${formatCount(noteCount, 'note')}, ` : ''}the evidence, the estimates, and what is unknown.`)));
  fitFlows(paper);
  isPrinting = false;
}
