// @ts-check
// The view "Risks": the blocks of the first screen and the notes, with their evidence, a search box and filters.

/** @type {Record<string, { label: string, getValues: (finding: Finding) => string[] }>} The filters, by their URL parameters. */
const FILTERS = {
  level: { label: 'All levels', getValues: finding => [finding.level] },
  service: { label: 'All services', getValues: finding => finding.services },
  rule: { label: 'All rules', getValues: finding => [finding.rule] },
};
const NO_FILTERS = { search: null, level: null, service: null, rule: null, about: null };

const riskSearch = createSearchBox('search', 'Find a file, rule or word');

/** @param {string} id The ID of a component or a domain. */
const showRisksAbout = id => navigate({ tab: 'risks', ...NO_FILTERS, about: id });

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
function passesFilters(finding) {
  const isAboutNode = !state.has('about') || state.get('about') === finding.node;
  return isAboutNode && Object.entries(FILTERS).every(([key, filter]) => !state.has(key) || filter.getValues(finding).includes(state.get(key) ?? ''));
}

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
 * @returns {Content}
 */
const createBlock = block => [
  h('div.bar', h('span', createBadge(block.level, block.level), block.state && h('em', block.state)), h('small', block.rule)),
  h('p.statement', keepWordsWhole(block.text)),
  block.lines.map(([at, text]) => h('code', h('span.faint', keepWordsWhole(at)), '  ', text)),
  block.fixes.map(text => h('p.faint', keepWordsWhole(text))),
  block.parts.map(part => h('div.part', createBlock(part))),
  block.omitted && h('p.faint', block.omitted),
];

/**
 * @param {Finding} finding
 * @returns {Content}
 */
function createSimulateButton(finding) {
  const target = data.targets[finding.target];
  const simulateFinding = () => showFailure(target, finding.node, { isOneInstance: finding.isAboutOneInstance });
  return target?.nodes.has(finding.node) && createButton(undefined, `Simulate failure of ${finding.name}`, simulateFinding, { class: 'link controls simulate' });
}

/**
 * @param {Edit} edit
 * @returns {Content}
 */
function createEdit({ text, patch }) {
  const diff = patch && new TextDecoder('utf-8', { ignoreBOM: true }).decode(decodeBase64(patch));
  return [
    h('h3', 'Edit'), h('p', text),
    diff ? createCopyBox(diff, 'Copy the diff for git apply') : h('p.faint', 'The diff is left out, because a line of it may hold a secret. "spof fix --write" makes the edit.'),
  ];
}

/**
 * @param {Evidence} step
 * @returns {HTMLElement}
 */
const createEvidenceRow = step => h(step.isInferred ? 'li.inferred' : 'li',
  h('small', keepWordsWhole([step.layer, step.at, step.isInferred && 'inferred', step.whose].filter(Boolean).join(' · '))), h('code', step.text));

/**
 * @param {boolean} isAlone Whether its block has no other finding, and so already describes it.
 * @param {Finding} finding
 * @returns {HTMLElement}
 */
const createFinding = (isAlone, finding) => h('div.finding',
  h('p', h('b', keepWordsWhole(finding.name)), ' ', h('small', `${finding.rule} ${finding.title}`)),
  !isAlone && [h('p', keepWordsWhole(finding.message)), createSimulateButton(finding)],
  h('div.evidence',
    h('ol.chain', finding.chain.map(createEvidenceRow)),
    h('div',
      finding.impacts.length > 0 && [h('h3', finding.impactLabel), createPagedList('ul.plain', finding.impacts, (/** @type {string} */ line) => h('li', keepWordsWhole(line)), DETAILS_SHOWN)],
      h('h3', 'Fix'), h('p', finding.fix),
      finding.edit && createEdit(finding.edit),
      finding.basis && [h('h3', `Why it is ${finding.level === 'error' ? 'an' : 'a'} ${finding.level}`), h('p.faint', finding.basis)],
      h('h3', 'To accept it'), createCopyBox(finding.accept, 'Copy the command'))));

/**
 * @param {Risk} risk
 * @returns {HTMLElement}
 */
function createRiskRow({ block, findings, findingCount }) {
  const isFocused = !isPrinting && state.has('about');
  const shown = isFocused ? findings.filter(passesFilters) : findings;
  const label = `Evidence, routes and ${findings.some(finding => finding.edit) ? 'diff' : 'fix'}${shown.length > 1 ? ` of ${shown.length} findings` : ''}`;
  const createEvidence = () => [createPagedList('div', shown, createFinding.bind(null, findingCount === 1), DETAILS_SHOWN), describeOmitted(findings.length, findingCount, 'findings')];
  return h('li', createBlock(block), createSimulateButton(findings[0]), createDisclosure(label, createEvidence, isFocused));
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

/** @returns {HTMLElement} */
function createRisksView() {
  const { items, noteCount } = data.risks;
  const isFiltered = !isPrinting && Object.keys(NO_FILTERS).some(key => state.has(key));
  const about = items.flatMap(risk => risk.findings).find(finding => finding.node === state.get('about'));

  /** @type {(noun: string, all: Risk[], count: number) => Content} */
  const createList = (noun, all, count) => {
    const shown = isFiltered ? all.filter(isRiskShown) : all;
    const title = `${isFiltered ? `${shown.length} of ` : ''}${formatCount(count, noun)}`;
    return count > 0 && h(`section.sheet.${noun}s`, h('h2', title), h('ol.blocks', shown.map(createRiskRow)), describeOmitted(all.length, count, `${noun}s`));
  };
  const risks = items.filter(risk => risk.block.level !== 'note'), notes = items.filter(risk => risk.block.level === 'note');
  riskSearch.value = state.get('search') ?? '';
  announce(isFiltered ? `${items.filter(isRiskShown).length} of ${items.length} shown.` : '');
  return items.length === 0 ? h('p.sheet', 'There are no open findings.') : h('div.stack',
    h('search.row.filters.controls', riskSearch, Object.keys(FILTERS).map(createFilter),
      isFiltered && createButton('clear', about ? `Only ${about.name}: show all` : 'Show all', () => navigate(NO_FILTERS), { class: 'link' })),
    createList('risk', risks, risks.length), createList('note', notes, noteCount));
}
