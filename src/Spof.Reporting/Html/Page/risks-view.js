// @ts-check
// The view "Risks": the table of dependencies, the blocks of the first screen and the notes, with a search box and filters.

/** @type {Record<string, { label: string, getValues: (finding: Finding) => string[] }>} The filters, by their URL parameters. */
const FILTERS = {
  level: { label: 'All levels', getValues: finding => [finding.level] },
  service: { label: 'All services', getValues: finding => finding.services },
  rule: { label: 'All rules', getValues: finding => [finding.rule] },
};
const NO_FILTERS = { search: null, level: null, service: null, rule: null };

/**
 * @param {Block} block
 * @returns {string[]}
 */
const getBlockTexts = block => [block.text, ...block.lines.flat(), ...block.fixes, ...block.parts.flatMap(getBlockTexts)];

/**
 * @param {Finding} finding
 * @returns {string[]}
 */
const getFindingTexts = finding =>
  [finding.rule, finding.title, finding.name, finding.message, finding.fix, ...finding.impacts, ...finding.chain.flatMap(step => [step.at, step.text])];

/**
 * @param {Finding} finding
 * @returns {boolean}
 */
const passesFilters = finding =>
  Object.entries(FILTERS).every(([key, filter]) => !state.has(key) || filter.getValues(finding).includes(state.get(key) ?? ''));

/**
 * @param {Risk} risk
 * @returns {boolean}
 */
function isRiskShown(risk) {
  const words = getSearchWords('search'), findings = risk.findings.filter(passesFilters);
  return findings.length > 0 && (words.length === 0 || containsAll([...getBlockTexts(risk.block), ...findings.flatMap(getFindingTexts)].join('\n'), words));
}

/**
 * @param {Block} block
 * @param {number} [rank] Its position among the risks, starting at 1.
 * @returns {Content}
 */
const createBlock = (block, rank) => [
  h('div.bar', h('span', rank !== undefined && h('b.rank', `${rank}.`), createBadge(block.level, block.level), block.state && h('em', block.state)), h('small', block.rule)),
  h('p.statement', keepWordsWhole(block.text)),
  block.lines.map(([at, text]) => h('code', h('span.faint', keepWordsWhole(at)), '  ', text)),
  block.fixes.map(text => h('p.faint', keepWordsWhole(text))),
  block.parts.map(part => h('div.part', createBlock(part))),
  block.omitted && h('p.faint', block.omitted),
];

/**
 * Names the components of a block. Each leads to its simulation.
 * @param {Finding[]} findings
 * @returns {Content}
 */
function createSubjects(findings) {
  const subjects = [...Map.groupBy(findings.filter(canSimulate), finding => `${finding.target} ${finding.node}`).values()].map(([first]) => first);
  if (isPrinting) return subjects.length > 1 && h('p.faint', `Components: ${subjects.map(finding => finding.name).join(', ')}.`);
  if (subjects.length <= 1) return subjects.map(finding => createSimulateButton(finding));
  const createLink = (/** @type {Finding} */ finding) => h('span', createSimulateButton(finding, true));
  return h('p', 'Simulate failure of ', createPagedList('span.names', subjects, createLink, 12, `subjects ${subjects[0].node}`));
}

/**
 * @param {Risk} risk
 * @returns {HTMLElement}
 */
function createRiskRow(risk) {
  const { block, findings, findingCount } = risk;
  const label = `Evidence, routes and ${findings.some(finding => finding.edit) ? 'diff' : 'fix'}${findings.length > 1 ? ` of ${findings.length} findings` : ''}`;
  const createEvidence = () => [createPagedList('div', findings, createFinding, DETAILS_SHOWN), describeOmitted(findings.length, findingCount, 'findings')];
  return h('li',
    createBlock(block, block.level === 'note' ? undefined : data.risks.items.indexOf(risk) + 1),
    createSubjects(findings),
    !isPrinting && createDisclosure(risk, label, createEvidence));
}

/**
 * @param {string} key A key of FILTERS.
 * @returns {HTMLElement}
 */
function createFilter(key) {
  const findings = data.risks.items.flatMap(risk => risk.findings), chosen = state.get(key) ?? '';
  const values = [...new Set([...findings.flatMap(FILTERS[key].getValues), chosen])].filter(Boolean).sort();
  const getLabel = (/** @type {string} */ value) => key === 'rule' ? `${value} ${findings.find(finding => finding.rule === value)?.title ?? ''}` : value;
  return createSelect(key, `Filter by ${key}`, [['', FILTERS[key].label], ...values.map(value => [value, getLabel(value)])], chosen, value => navigate({ [key]: value }));
}

const isFiltered = () => !isPrinting && Object.keys(NO_FILTERS).some(key => state.has(key));

/**
 * @param {'risk' | 'note'} noun
 * @returns {Content}
 */
function createRiskList(noun) {
  const all = data.risks.items.filter(risk => (risk.block.level === 'note') === (noun === 'note'));
  const shown = isFiltered() ? all.filter(isRiskShown) : all, count = noun === 'note' ? data.risks.noteCount : all.length;
  const title = `${isFiltered() ? `${shown.length} of ` : ''}${formatCount(count, noun)}`;
  return count > 0 && h(`section.sheet.${noun}s`, h('h2', title), h('ol.blocks', shown.map(createRiskRow)), describeOmitted(all.length, count, `${noun}s`));
}

/** @returns {Content} */
function createRisksView() {
  const { items } = data.risks, about = state.get('about');
  if (about) return createEvidenceView(about);
  const createLists = () => {
    announce(isFiltered() ? `${items.filter(isRiskShown).length} of ${items.length} shown.` : '');
    return [createRiskList('risk'), createRiskList('note')];
  };
  const createReset = () => isFiltered() && createButton('clear', 'Show all', () => navigate(NO_FILTERS), { class: 'link' });
  return [
    createDependencyTable(),
    items.length === 0 ? h('p.sheet', 'There are no open findings.') : [
      h('search.row.filters', createSearchBox('search', 'Find a file, rule or word'), Object.keys(FILTERS).map(createFilter), createSearchRegion(createReset)),
      createSearchRegion(createLists),
    ],
  ];
}
