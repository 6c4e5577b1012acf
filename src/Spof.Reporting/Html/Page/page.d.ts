// The types of the page's scripts. The data is that of PageData.cs.

interface PageData {
  headline: string;
  lead: string;
  sources: string;
  dependencies: { head: string[]; rows: DependencyRow[]; shownCount: number; omittedCount: number };
  risks: { items: Risk[]; noteCount: number; unlisted: Finding[] };
  targets: Target[];
  about: Section[];
}

interface DependencyRow { name: string; loss: string; redundancy: string; target: number; nodes: string[]; question?: Question }

interface Risk { block: Block; findings: Finding[]; findingCount: number }

interface Block { rule: string; level: string; state?: string; text: string; lines: string[][]; fixes: string[]; parts: Block[]; omitted?: string }

interface Finding {
  rule: string;
  title: string;
  level: string;
  target: number;
  node: string;
  nodes: string[];
  name: string;
  isAboutOneInstance: boolean;
  message: string;
  services: string[];
  impactLabel: string;
  impacts: string[];
  chain: Evidence[];
  fix: string;
  edit?: Edit;
  fixCommand?: string;
  basis: string;
  accept: string;
}

/** The patch is UTF-8 in Base64. */
interface Edit { text: string; patch?: string }

interface Evidence { layer: string; at: string; text: string; isInferred: boolean; whose?: string }

interface Target {
  name: string;
  parts: Part[];
  domains: MapNode[];
  /** The parts and the domains by their IDs. */
  nodes: Map<string, MapNode>;
  services: Service[];
  model: object;
  callers: Record<string, { waits: string[]; recoveries: string[] }>;
  fixes: Fix[];
  estimates: Section[];
}

/** A component or a failure domain. */
interface MapNode extends Partial<Part> { id: string; name: string; kind: string; parent?: string }

interface Part {
  id: string;
  name: string;
  kind: string;
  what: string;
  unknowns: string[];
  instances?: number;
  level?: string;
  whose?: string;
  isUnresolved: boolean;
  shares: object[];
  needs: Edge[];
  users: Edge[];
}

interface Edge { from: Part; to: Part; strength: string }

interface Service { id: string; name: string; routes: Route[] }

interface Route { name: string; noun?: string; components: number[]; statesWithout?: Record<string, number> }

interface UnreachedClient { serverId: string; serviceId: string; reason: string }

interface Fix { id: string; node: string; name: string; text: string; gain: string; cost: string; caution: string; model?: object }

interface Section { title: string; paragraphs: string[]; table?: Table; items: Item[]; isPrinted: boolean }

interface Table { head: string[]; rows: string[][]; rowCount: number }

interface Item { tone: string; title: string; text?: string; details: string[]; question?: Question }

interface Question { text: string; allowsSeveral: boolean; answers: Answer[] }

interface Answer { text: string; isDefault: boolean; settings: { section: string; entry: string }[] }

/** The number of failed instances of each component or domain, where 0 means all. */
type Losses = Map<string, number>;

/** The CSS class and the label of a state. */
type Status = [tone: string, label: string];

/** Each state is a position in ROUTE_STATES. That of a service is the worst of its routes. */
interface ServiceState { id: string; name: string; state: number; doubt?: string; routes: RouteState[] }

interface RouteState { name: string; noun?: string; state: number }

/** A simulated failure. */
interface Impact { simulation: Simulation; losses: Losses; outcome: ReturnType<Simulation['lose']>; services: ServiceState[] }

/** What the map shows. `impact` is undefined while nothing has failed. */
interface Scene { target: Target; fix?: Fix; simulation: Simulation; losses: Losses; impact?: Impact; statuses: Map<string, Status> }

/** Anything that `h` accepts as a child. */
type Content = Node | string | false | undefined | Content[];
