/** Evaluates NetworkPolicies as the Kubernetes documentation describes them. It shares no code with the simulation. */

type Labels = Readonly<Record<string, string>>;

export interface Selector {
  readonly matchLabels?: Labels;
  readonly matchExpressions?: readonly {
    readonly key: string;
    readonly operator: 'In' | 'NotIn' | 'Exists' | 'DoesNotExist';
    readonly values?: readonly string[];
  }[];
}

export interface PolicyPeer {
  readonly podSelector?: Selector;
  readonly namespaceSelector?: Selector;
  readonly ipBlock?: { readonly cidr: string; readonly except?: readonly string[] };
}

export interface PolicyPort {
  readonly protocol?: 'TCP' | 'UDP';
  readonly port?: number | string;
  readonly endPort?: number;
}

export interface Policy {
  readonly metadata: { readonly name: string; readonly namespace: string };
  readonly spec: {
    readonly podSelector: Selector;
    readonly policyTypes?: readonly ('Ingress' | 'Egress')[];
    readonly ingress?: readonly { readonly from?: readonly PolicyPeer[]; readonly ports?: readonly PolicyPort[] }[];
    readonly egress?: readonly { readonly to?: readonly PolicyPeer[]; readonly ports?: readonly PolicyPort[] }[];
  };
}

export interface Party {
  readonly name: string;
  readonly namespace: string;
  readonly namespaceLabels: Labels;
  readonly labels: Labels;
  readonly ip: string;
  /** The pod's named ports. */
  readonly ports: Readonly<Record<string, { readonly port: number; readonly protocol: 'TCP' | 'UDP' }>>;
}

export interface Connection {
  readonly from: Party;
  readonly to: Party;
  readonly port: number;
  readonly protocol: 'TCP' | 'UDP';
}

/** Both egress and ingress must allow a connection. A pod can always connect to itself. */
export function isAllowed(policies: readonly Policy[], connection: Connection): boolean {
  const { from, to } = connection;
  return from === to || (agrees(policies, connection, 'Egress') && agrees(policies, connection, 'Ingress'));
}

function agrees(policies: readonly Policy[], connection: Connection, type: 'Ingress' | 'Egress'): boolean {
  const [own, peer] = type === 'Egress' ? [connection.from, connection.to] : [connection.to, connection.from];
  const concerned = policies.filter(
    ({ metadata, spec }) =>
      metadata.namespace === own.namespace && selects(spec.podSelector, own.labels) && typesOf(spec).includes(type),
  );
  if (concerned.length === 0) return true;
  return concerned.some(({ spec, metadata }) =>
    type === 'Egress'
      ? spec.egress?.some((rule) => isPeer(rule.to, peer, metadata.namespace) && isPort(rule.ports, connection))
      : spec.ingress?.some((rule) => isPeer(rule.from, peer, metadata.namespace) && isPort(rule.ports, connection)),
  );
}

/** "If no policyTypes are specified on a NetworkPolicy then by default Ingress will always be set and Egress will be set if the NetworkPolicy has any egress rules." */
const typesOf = ({ policyTypes, egress }: Policy['spec']): readonly string[] =>
  policyTypes ?? (egress && egress.length > 0 ? ['Ingress', 'Egress'] : ['Ingress']);

function selects({ matchLabels = {}, matchExpressions = [] }: Selector, labels: Labels): boolean {
  for (const key in matchLabels) if (labels[key] !== matchLabels[key]) return false;
  for (const { key, operator, values = [] } of matchExpressions) {
    const value = labels[key];
    const holds = {
      In: value !== undefined && values.includes(value),
      NotIn: value === undefined || !values.includes(value),
      Exists: value !== undefined,
      DoesNotExist: value === undefined,
    }[operator];
    if (!holds) return false;
  }
  return true;
}

function isPeer(peers: readonly PolicyPeer[] | undefined, party: Party, home: string): boolean {
  if (!peers || peers.length === 0) return true;
  for (const { ipBlock, podSelector, namespaceSelector } of peers) {
    if (ipBlock) {
      if (isWithin(party.ip, ipBlock.cidr) && !ipBlock.except?.some((cidr) => isWithin(party.ip, cidr))) return true;
      continue;
    }
    const inNamespace = namespaceSelector
      ? selects(namespaceSelector, party.namespaceLabels)
      : party.namespace === home;
    if (inNamespace && (!podSelector || selects(podSelector, party.labels))) return true;
  }
  return false;
}

function isPort(ports: readonly PolicyPort[] | undefined, { to, port, protocol }: Connection): boolean {
  if (!ports || ports.length === 0) return true;
  return ports.some((entry) => {
    if ((entry.protocol ?? 'TCP') !== protocol) return false;
    if (entry.port === undefined) return true;
    if (typeof entry.port === 'string')
      return to.ports[entry.port]?.port === port && to.ports[entry.port]?.protocol === protocol;
    return entry.endPort === undefined ? entry.port === port : entry.port <= port && port <= entry.endPort;
  });
}

const bits = (ip: string): string =>
  ip
    .split('.')
    .map((part) => Number(part).toString(2).padStart(8, '0'))
    .join('');

function isWithin(ip: string, cidr: string): boolean {
  const [base, length] = cidr.split('/') as [string, string];
  return bits(ip).startsWith(bits(base).slice(0, Number(length)));
}
