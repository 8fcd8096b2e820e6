import { getOrInsert } from '../../../protocol/collections.ts';
import type { InspectionOf } from '../../../protocol/insides/index.ts';
import type { KubeObject } from '../../apimachinery/meta.ts';
import { formatTime } from '../../apimachinery/time.ts';
import type { JsonSchema } from '../../kinds/apiextensions/structural/schema.ts';
import type { ProgramIo } from '../../contracts/programs.ts';
import {
  Client,
  isFailure,
  type Resource,
  resources,
  SharedInformerFactory,
  TokenBucket,
} from '../../client-go/index.ts';
import { type Actor, type Process, Signal } from '../../engine/index.ts';
import { accountOf } from '../daemons/account.ts';
import type { ContainerDaemon } from '../daemons/daemon.ts';
import { type Endpoint, endpointsOf } from '../reverse-proxy/endpoints.ts';
import type { Backend } from './backends.ts';
import { gateway, gatewayClass, referenceGrant } from './definitions/gateway.ts';
import { httpRoute } from './definitions/http-route.ts';
import { Gate } from './gate.ts';
import type { Known } from './known.ts';
import { gatewayClasses, gateways, httpRoutes, referenceGrants } from './objects.ts';
import { type Own, type Plan, planOf } from './plan.ts';
import { readAs } from './read.ts';
import { StatusWriter } from './status.ts';

const SERVICE_NAME = 'kubernetes.io/service-name';
const INDEX = 'service';
const START_US = 400_000;
const RELOAD_US = 150_000;
/** The controller handles events in batches. */
const BATCHES_PER_SECOND = 2;

/**
 * NGINX Gateway Fabric v1.6. It watches GatewayClasses, Gateways, HTTPRoutes, Services and EndpointSlices and updates
 * the Gateway API objects' status. Its nginx proxies requests to pods. Source: the project's documentation and code
 * (behavior only). Differs: nginx runs in the Gateway controller's own container. GRPCRoutes, request mirroring,
 * response header changes and NGINX-specific policies aren't supported. There is no leader election, so every replica
 * writes status.
 */
export const gatewayController: ContainerDaemon = (server) => (io, listen, end) =>
  function* (self: Actor): Process<void> {
    const controller = new Controller(self, server, io);
    yield START_US;
    if (!(yield* controller.begin())) return end(1);
    listen((packet) => controller.gate.answer(packet));
    yield* controller.run();
  };

/** Source: nginx-gateway-fabric v1.6 cmd/gateway/commands.go, for the flags that have an effect here. */
function flagOf({ spec: { args } }: ProgramIo, name: string, usual: string): string {
  const prefix = `--${name}=`;
  return args.find((word) => word.startsWith(prefix))?.slice(prefix.length) ?? usual;
}

class Controller {
  readonly gate: Gate;
  private readonly io: ProgramIo;
  private readonly client: Client;
  private readonly informers: SharedInformerFactory;
  private readonly status: StatusWriter;
  private readonly own: Own;
  private readonly bell = new Signal();
  private isStale = true;
  private batch = 0;
  private servers: Plan['servers'] = new Map();
  /** How many requests each backend of a rule had, by `namespace/route`, rule and backend. */
  private readonly sent = new Map<string, number>();
  /** Cached endpoint addresses by Service and port, valid until the Service or its endpoints change. */
  private readonly addresses = new Map<string, readonly Endpoint[]>();

  constructor(self: Actor, server: () => Actor, io: ProgramIo) {
    this.io = io;
    this.client = new Client(self, server, { user: accountOf(io), userAgent: 'gateway', qps: -1 });
    this.informers = new SharedInformerFactory(this.client);
    this.own = {
      controllerName: flagOf(io, 'gateway-ctlr-name', 'gateway.nginx.org/nginx-gateway-controller'),
      className: flagOf(io, 'gatewayclass', 'nginx'),
    };
    const namespace = io.spec.env.find(({ name }) => name === 'POD_NAMESPACE')?.value ?? '';
    this.status = new StatusWriter(this.client, this.own.controllerName, {
      namespace,
      name: flagOf(io, 'service', ''),
    });
    this.gate = new Gate(io, () => ({
      servers: this.servers,
      endpoints: (backend) => this.endpoints(backend),
      onSent: ({ route, rule }, backend, requests) => {
        const key = `${route}/${rule}/${backend}`;
        this.sent.set(key, (this.sent.get(key) ?? 0) + requests);
        self.touch();
      },
    }));
    self.inspect = (): InspectionOf<'nginx-gateway'> => ({ sent: Object.fromEntries(this.sent) });
  }

  /**
   * Loads the initial state. Returns false if the Gateway API CRDs aren't installed yet, so that the container
   * restarts.
   */
  *begin(): Process<boolean> {
    const { io, informers } = this;
    this.log('info', 'Starting NGINX Gateway Fabric in static mode', { version: '1.6.2', commit: 'a3a7e0b' });
    const found = yield* this.client.resource(gatewayClasses).list('');
    if (isFailure(found)) {
      const missing = found.code === 404;
      this.log('error', missing ? 'if kind is a CRD, it should be installed before calling Start' : 'failed to list', {
        logger: 'controller-runtime.source.EventHandler',
        kind: 'GatewayClass.gateway.networking.k8s.io',
        error: missing ? 'no matches for kind "GatewayClass" in version "gateway.networking.k8s.io/v1"' : found.message,
      });
      io.print('failed to start control loop: cannot start manager');
      return false;
    }
    informers
      .informer(resources.endpointSlices)
      .addIndex(INDEX, ({ metadata: { namespace, labels } }) => [`${namespace}/${labels?.[SERVICE_NAME] ?? ''}`]);
    for (const resource of watched) {
      const touch = (): void => this.touch();
      informers.informer(resource).addHandler({ onAdd: touch, onUpdate: touch, onDelete: touch });
    }
    informers.start();
    yield* informers.waitForSync();
    yield* this.sync();
    return true;
  }

  *run(): Process<void> {
    const bucket = new TokenBucket(this.client.actor.engine, BATCHES_PER_SECOND, 1);
    for (;;) {
      while (!this.isStale) yield this.bell;
      const waitUs = bucket.reserveUs();
      if (waitUs > 0) yield waitUs;
      yield* this.sync();
    }
  }

  private touch(): void {
    this.isStale = true;
    this.bell.notify();
  }

  private *sync(): Process<void> {
    this.isStale = false;
    const before = JSON.stringify([...this.servers].map(([port, { hosts }]) => [port, ...hosts]));
    const plan = planOf(this.known(), this.own);
    const isNew = before !== JSON.stringify([...plan.servers].map(([port, { hosts }]) => [port, ...hosts]));
    if (isNew) yield RELOAD_US;
    this.servers = plan.servers;
    this.addresses.clear();
    if (isNew)
      this.log('info', 'NGINX configuration was successfully updated', {
        logger: 'eventLoop.eventHandler',
        batchID: ++this.batch,
      });
    yield* this.status.write(plan);
  }

  private known(): Known {
    const { informers } = this;
    const all = <T extends KubeObject>(resource: Resource<T>, schema: JsonSchema): readonly T[] =>
      [...informers.informer(resource).store.values()].flatMap((object) => readAs(object, schema) ?? []);
    const secrets = informers.informer(resources.secrets);
    const services = informers.informer(resources.services);
    const namespaces = informers.informer(resources.namespaces);
    return {
      classes: all(gatewayClasses, gatewayClass),
      gateways: all(gateways, gateway),
      routes: all(httpRoutes, httpRoute),
      grants: all(referenceGrants, referenceGrant),
      service: (key) => services.store.get(key),
      hasCertificate: (key) => secrets.store.get(key)?.data?.['tls.crt'] !== undefined,
      labelsOfNamespace: (name) => namespaces.store.get(name)?.metadata.labels ?? {},
    };
  }

  private endpoints({ service: key, port }: Backend): readonly Endpoint[] {
    const name = `${key}:${port}`;
    return getOrInsert(this.addresses, name, () => {
      const service = this.informers.informer(resources.services).store.get(key);
      const { store } = this.informers.informer(resources.endpointSlices);
      return service ? endpointsOf(service, String(port), store.byIndex(INDEX, key).values()) : [];
    });
  }

  private log(level: 'info' | 'error', msg: string, more: Readonly<Record<string, string | number | undefined>>): void {
    const { logger, ...rest } = more;
    const ts = formatTime(this.io.nowUs());
    this.io.print(JSON.stringify({ level, ts, ...(logger === undefined ? {} : { logger }), msg, ...rest }));
  }
}

const watched: readonly Resource[] = [
  gatewayClasses,
  gateways,
  httpRoutes,
  referenceGrants,
  resources.services,
  resources.endpointSlices,
  resources.namespaces,
  resources.secrets,
];
