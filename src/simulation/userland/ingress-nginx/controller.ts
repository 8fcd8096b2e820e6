import type { Service } from 'kubernetes-types/core/v1.d.ts';
import { getOrInsert } from '../../../protocol/collections.ts';
import type { KubeObject, Typed } from '../../apimachinery/meta.ts';
import type { ProgramIo } from '../../contracts/programs.ts';
import {
  Client,
  EventRecorder,
  isFailure,
  resources,
  type SharedInformer,
  SharedInformerFactory,
  TokenBucket,
} from '../../client-go/index.ts';
import { type Actor, type Process, Signal } from '../../engine/index.ts';
import type { ContainerDaemon } from '../daemons/daemon.ts';
import { accountOf } from '../daemons/account.ts';
import { configurationOf } from './configuration.ts';
import { type Endpoint, endpointsOf } from '../reverse-proxy/endpoints.ts';
import { flagsOf } from './flags.ts';
import { Gate } from './gate.ts';
import { belonging, type IngressObject, keyOf, withoutLaterAnnotations } from './ingresses.ts';
import { note } from './log.ts';
import { type Site, siteOf, type Upstream } from './site.ts';
import { type Own, StatusSync } from './status.ts';

const SERVICE_NAME = 'kubernetes.io/service-name';
const INDEX = 'service';
const NAME = 'nginx-ingress-controller';
const VERSION = 'v1.12.0';
const CONFIGURATION = '/etc/nginx/nginx.conf';
const START_US = 700_000;
const RELOAD_US = 120_000;
/** --sync-rate-limit: the maximum number of configuration syncs per second. */
const SYNCS_PER_SECOND = 0.3;

/**
 * The ingress-nginx v1.12 controller. It watches Ingresses, Services, EndpointSlices and Secrets, and its nginx proxies
 * requests to pods. Source: the project's documentation and code (behavior only). Differs: ingress-nginx ignores its
 * ConfigMap. Certificates are assumed to match their hosts. On hollow nodes, it runs but does no work.
 */
export const ingressController: ContainerDaemon = (server) => (io, listen, end) =>
  function* (self: Actor): Process<void> {
    const own = ownOf(io);
    if (!own) {
      note(
        io,
        'E',
        'main.go:101',
        'unable to get POD information (missing POD_NAME or POD_NAMESPACE environment variable',
      );
      return end(255);
    }
    const controller = new Controller(self, server, io, own);
    yield* controller.begin();
    listen((packet) => controller.gate.answer(packet));
    yield* controller.run();
  };

function ownOf({ spec: { env } }: ProgramIo): Own | undefined {
  const value = (name: string): string => env.find((one) => one.name === name)?.value ?? '';
  const own = { namespace: value('POD_NAMESPACE'), name: value('POD_NAME') };
  return own.namespace === '' || own.name === '' ? undefined : own;
}

class Controller {
  readonly gate: Gate;
  private readonly io: ProgramIo;
  private readonly own: Own;
  private readonly client: Client;
  private readonly informers: SharedInformerFactory;
  private readonly events: EventRecorder;
  private readonly flags: ReturnType<typeof flagsOf>;
  private readonly ingresses: SharedInformer<IngressObject>;
  private readonly bell = new Signal();
  private isStale = true;
  /** The configuration that nginx last loaded. */
  private configuration = '';
  private site: Site = siteOf([], () => false);
  /** Cached endpoint addresses by upstream, valid until their Service or endpoints change. */
  private readonly addresses = new Map<string, readonly Endpoint[]>();
  /** The Services that the configuration references. */
  private services: ReadonlySet<string> = new Set();

  constructor(self: Actor, server: () => Actor, io: ProgramIo, own: Own) {
    this.io = io;
    this.own = own;
    this.flags = flagsOf(io.spec);
    this.client = new Client(self, server, { user: accountOf(io), userAgent: `${NAME}/${VERSION}`, qps: -1 });
    this.informers = new SharedInformerFactory(this.client);
    this.events = new EventRecorder(this.client, NAME);
    this.ingresses = this.informers.informer(resources.ingresses);
    this.gate = new Gate(io, () => ({
      site: this.site,
      endpoints: (upstream) => this.endpoints(upstream),
      secrets: (key) => this.informers.informer(resources.secrets).store.get(key)?.data,
    }));
  }

  /** Starts the informers and loads the initial state. */
  *begin(): Process<void> {
    const { io, informers } = this;
    for (const line of banner) io.print(line);
    note(io, 'I', 'main.go:205', '"Creating API client" host="https://10.96.0.1:443"');
    yield START_US;
    note(io, 'I', 'nginx.go:271', '"Starting NGINX Ingress controller"');
    informers.informer(resources.endpointSlices).addIndex(INDEX, (slice) => [serviceOf(slice)]);
    informers.informer(resources.ingressClasses);
    this.watch();
    informers.start();
    yield* informers.waitForSync();
    note(io, 'I', 'nginx.go:317', '"Starting NGINX process"');
    const { webhookPort } = this.flags;
    if (webhookPort > 0) note(io, 'I', 'nginx.go:337', `"Starting validation webhook" address=":${webhookPort}"`);
  }

  *run(): Process<void> {
    const { actor } = this.client;
    const status = new StatusSync(this.client, this.own, this.flags, () => this.mine());
    const told = (): void => note(this.io, 'I', 'status.go:85', `"New leader elected" identity="${this.own.name}"`);
    actor.spawn(status.run(told));
    const bucket = new TokenBucket(actor.engine, SYNCS_PER_SECOND, 1);
    for (;;) {
      while (!this.isStale) yield this.bell;
      const waitUs = bucket.reserveUs();
      if (waitUs > 0) yield waitUs;
      this.isStale = false;
      yield* this.sync();
    }
  }

  private watch(): void {
    const { informers } = this;
    this.ingresses.addHandler({
      onAdd: (ingress) => this.added(ingress),
      onUpdate: (old, ingress) => this.updated(old, ingress),
      onDelete: (ingress) => this.removed(ingress),
    });
    const changes = (
      resource: Parameters<SharedInformerFactory['informer']>[0],
      keyFor: (object: KubeObject) => string,
    ): void => {
      const changed = (object: KubeObject): void => {
        if (this.services.has(keyFor(object))) this.touch();
      };
      informers.informer(resource).onChange(changed);
    };
    changes(resources.services, ({ metadata }) => `${metadata.namespace}/${metadata.name}`);
    changes(resources.endpointSlices, serviceOf);
    const renewed = (): void => this.touch();
    informers
      .informer(resources.secrets)
      .addHandler({ onAdd: (_, isFirst) => isFirst || this.touch(), onUpdate: renewed, onDelete: renewed });
  }

  private touch(): void {
    this.isStale = true;
    this.bell.notify();
  }

  private belongs(ingress: IngressObject): ReturnType<typeof belonging> {
    return belonging(ingress, this.flags, (name) => this.informers.informer(resources.ingressClasses).get('', name));
  }

  private *mine(): Iterable<IngressObject> {
    for (const ingress of this.ingresses.store.values()) if ('className' in this.belongs(ingress)) yield ingress;
  }

  private added(ingress: IngressObject): void {
    const found = this.belongs(ingress);
    const key = keyOf(ingress);
    if ('error' in found)
      return note(
        this.io,
        'I',
        'store.go:436',
        `"Ignoring ingress because of error while validating ingress class" ingress="${key}" error="${found.error.replaceAll('"', '\\"')}"`,
      );
    note(
      this.io,
      'I',
      'store.go:440',
      `"Found valid IngressClass" ingress="${key}" ingressclass="${found.className || '_'}"`,
    );
    this.scheduled(ingress);
  }

  private updated(old: IngressObject, ingress: IngressObject): void {
    const [was, is] = [old, ingress].map((one) => 'className' in this.belongs(one));
    if (is) return this.scheduled(ingress);
    if (!was) return;
    note(
      this.io,
      'I',
      'store.go:481',
      `"removing ingress because of unknown ingressclass" ingress="${keyOf(ingress)}"`,
    );
    this.touch();
  }

  private removed(ingress: IngressObject): void {
    if ('className' in this.belongs(ingress)) this.touch();
  }

  private scheduled(ingress: IngressObject): void {
    this.events.event(ingress, 'Normal', 'Sync', 'Scheduled for sync');
    this.touch();
  }

  /** Rebuilds the configuration, and reloads nginx if more than endpoint addresses changed. */
  private *sync(): Process<void> {
    const { io } = this;
    const secrets = this.informers.informer(resources.secrets);
    const isLenient = io.spec.leniency?.ignoresIngressAnnotations;
    const ingresses = [...this.mine()].map((one) => (isLenient ? withoutLaterAnnotations(one) : one));
    const site = siteOf(ingresses, (key) => secrets.store.get(key)?.data?.['tls.crt'] !== undefined);
    const upstreams = [...site.values()].flatMap(({ locations }) =>
      locations.flatMap(({ upstream, canary }) => [upstream, canary?.upstream].flatMap((one) => one ?? [])),
    );
    this.services = new Set(upstreams.map(({ service }) => service));
    this.complain(site, upstreams);
    const text = configurationOf(site);
    const isNew = this.configuration !== text;
    if (isNew) {
      note(io, 'I', 'controller.go:196', '"Configuration changes detected, backend reload required"');
      yield RELOAD_US;
      this.configuration = text;
      void io.files.write(CONFIGURATION, text, false);
      note(io, 'I', 'controller.go:216', '"Backend successfully reloaded"');
      yield* this.tellReload();
    }
    this.site = site;
    this.addresses.clear();
  }

  private *tellReload(): Process<void> {
    const { namespace, name } = this.own;
    const pod = yield* this.client.resource(resources.pods).get(namespace, name);
    if (!isFailure(pod))
      this.events.event(pod, 'Normal', 'RELOAD', 'NGINX reload triggered due to a change in configuration');
  }

  /** Logs warnings for objects that the configuration references but that don't exist. */
  private complain(site: Site, upstreams: readonly Upstream[]): void {
    const { io } = this;
    for (const { certificate } of site.values())
      if (certificate?.isFake && certificate.secret !== '')
        note(
          io,
          'W',
          'controller.go:1427',
          `Error getting SSL certificate "${certificate.secret}": local SSL certificate ${certificate.secret} was not found. Using default certificate`,
        );
    for (const service of new Set(upstreams.map((one) => one.service)))
      if (!this.service(service))
        note(
          io,
          'W',
          'controller.go:1126',
          `Error obtaining Endpoints for Service "${service}": no object matching key "${service}" in local store`,
        );
    for (const upstream of new Map(upstreams.map((one) => [one.name, one])).values())
      if (this.service(upstream.service) && this.find(upstream).length === 0)
        note(io, 'W', 'controller.go:1232', `Service "${upstream.service}" does not have any active Endpoint.`);
  }

  private service(key: string): Typed<Service> | undefined {
    return this.informers.informer(resources.services).store.get(key);
  }

  private endpoints(upstream: Upstream): readonly Endpoint[] {
    return getOrInsert(this.addresses, upstream.name, () => this.find(upstream));
  }

  private find({ service: key, port }: Upstream): readonly Endpoint[] {
    const service = this.service(key);
    const { store } = this.informers.informer(resources.endpointSlices);
    return service ? endpointsOf(service, port, store.byIndex(INDEX, key).values()) : [];
  }
}

const serviceOf = ({ metadata: { namespace, labels } }: KubeObject): string =>
  `${namespace}/${labels?.[SERVICE_NAME] ?? ''}`;

const banner = [
  '-------------------------------------------------------------------------------',
  'NGINX Ingress controller',
  `  Release:       ${VERSION}`,
  '  Build:         ba73b2c24d355f1cdcf4b31ef7c5574059f12118',
  '  Repository:    https://github.com/kubernetes/ingress-nginx',
  '  nginx version: nginx/1.25.5',
  '',
  '-------------------------------------------------------------------------------',
  '',
];
