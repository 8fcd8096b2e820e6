import type { KubeList, KubeObject } from '../../src/simulation/apimachinery/meta.ts';
import type { ApiQuery, ApiRequest, ApiResponse, WatchEvent } from '../../src/simulation/apimachinery/request.ts';
import type { Status } from '../../src/simulation/apimachinery/status.ts';
import { EtcdDisk, etcdProgram } from '../../src/simulation/components/etcd/index.ts';
import {
  type KubeApiserverOptions,
  kubeApiserverProgram,
  sealObject,
} from '../../src/simulation/components/kube-apiserver/program.ts';
import {
  Actor,
  Engine,
  isNetworkFailure,
  Machine,
  type Process,
  type Stream,
} from '../../src/simulation/engine/index.ts';
import { kinds } from '../../src/simulation/kinds/registry.ts';

export type Ask = Partial<ApiRequest> & Pick<ApiRequest, 'verb' | 'resource'>;
// This is deliberately untyped, so that a test can read any field.
// eslint-disable-next-line @typescript-eslint/no-explicit-any
export type Loose = any;

/** Only etcd, kube-apiserver and a client. No controllers run, so only the test changes anything. */
export class ApiWorld {
  readonly engine: Engine;
  readonly machine = new Machine('control-plane', 'zone-a');
  readonly etcd: Actor;
  readonly apiserver: Actor;
  readonly client: Actor;

  constructor(seed = 'api', options: Partial<KubeApiserverOptions> = {}) {
    this.engine = new Engine({ seed, freeze: true });
    this.etcd = new Actor(this.engine, this.machine, 'etcd', etcdProgram({ seal: sealObject }));
    this.apiserver = new Actor(
      this.engine,
      this.machine,
      'kube-apiserver',
      kubeApiserverProgram({ etcd: () => this.etcd, ...options }),
    );
    this.client = new Actor(this.engine, this.machine, 'kubectl', function* () {});
    for (const actor of [this.etcd, this.apiserver, this.client]) actor.start();
    this.settle(2_000_000);
    this.ask({
      verb: 'create',
      resource: 'serviceaccounts',
      body: { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'default' } },
    });
  }

  settle(us = 50_000): void {
    this.engine.runUntil(this.engine.nowUs + us);
  }

  *send(request: Ask): Process<ApiResponse<Loose>> {
    const { group, version, namespaced } = kinds.find(({ resource }) => resource === request.resource) ?? {
      group: '',
      version: 'v1',
      namespaced: true,
    };
    const full = {
      group,
      version,
      ...(namespaced ? { namespace: 'default' } : {}),
      user: 'kubernetes-admin',
      userAgent: 'test',
      ...request,
    };
    const reply = yield* this.engine.network.call<ApiResponse<Loose>>(
      this.client,
      this.apiserver,
      'api',
      `${full.verb} ${full.resource}`,
      full,
      { timeoutUs: 90_000_000 },
    );
    return isNetworkFailure(reply) ? { code: 0, body: { message: reply.reason } } : reply;
  }

  ask(request: Ask): ApiResponse<Loose> {
    return this.run(this.send(request));
  }

  run<T>(process: Process<T>, limitUs = 120_000_000): T {
    let result: { value: T } | undefined;
    this.client.spawn(process).onDone = (value) => (result = { value: value as T });
    this.engine.runUntil(this.engine.nowUs + limitUs, Infinity, () => result !== undefined);
    if (!result) throw new Error('the process did not end in time');
    return result.value;
  }

  /** Sends requests concurrently and returns all responses. */
  together(requests: readonly Ask[]): ApiResponse<Loose>[] {
    const answers: ApiResponse<Loose>[] = [];
    const { client } = this;
    const sends = requests.map((request) => this.send(request));
    this.run(
      (function* (): Process<void> {
        let left = sends.length;
        sends.forEach((send, index) => {
          client.spawn(send).onDone = (answer) => {
            answers[index] = answer as ApiResponse<Loose>;
            left--;
          };
        });
        while (left > 0) yield 1_000;
      })(),
    );
    return answers;
  }

  create(body: object, more: Partial<Ask> = {}): ApiResponse<Loose> {
    const { kind } = body as KubeObject;
    return this.ask({ verb: 'create', resource: kinds.find((one) => one.kind === kind)!.resource, body, ...more });
  }

  /** Creates an object and returns it. Throws if the request fails. */
  made(body: object, more: Partial<Ask> = {}): Loose {
    const { code, body: answer } = this.create(body, more);
    if (code >= 400 || code === 0) throw new Error(JSON.stringify(answer));
    return answer;
  }

  patch(resource: string, name: string, body: object, more: Partial<Ask> = {}): ApiResponse<Loose> {
    return this.ask({ verb: 'patch', resource, name, contentType: 'application/merge-patch+json', body, ...more });
  }

  get(resource: string, name: string): Loose {
    return this.ask({ verb: 'get', resource, name }).body;
  }

  list(resource: string, query: ApiQuery = {}, more: Partial<Ask> = {}): KubeList & Loose {
    return this.ask({ verb: 'list', resource, query, ...more }).body;
  }

  /** Opens a watch. The returned lists fill up as time advances. */
  watch(
    resource: string,
    query: ApiQuery = {},
    more: Partial<Ask> = {},
  ): { events: string[]; bodies: WatchEvent[]; ended: () => boolean } {
    const { code, body } = this.ask({ verb: 'watch', resource, query, ...more });
    if (code >= 400) throw new Error((body as Status).message);
    const { stream } = body as { stream: Stream };
    const [events, bodies]: [string[], WatchEvent[]] = [[], []];
    let over = false;
    stream.onMessage = (message) => {
      const event = message as WatchEvent;
      bodies.push(event);
      events.push(
        `${event.type} ${event.object.metadata.name ?? (event.object as unknown as Status).message ?? ''}`.trim(),
      );
    };
    stream.onClose = () => (over = true);
    return { events, bodies, ended: () => over };
  }

  /** Compacts etcd up to the current revision. */
  compact(): void {
    const { store } = EtcdDisk.of(this.machine);
    store.compact(store.revision);
  }
}

/** Formats a Status response, such as `403 Forbidden: pods "a" is forbidden: …`. */
export const words = ({ code, body }: ApiResponse<Loose>): string =>
  `${code} ${(body as Status).reason ?? ''}: ${(body as Status).message ?? ''}`;

export const configMap = (name: string, data: Record<string, string> = {}, metadata: object = {}): object => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, ...metadata },
  data,
});

export const pod = (name: string, spec: object = {}, container: object = {}, metadata: object = {}): object => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, ...metadata },
  spec: { containers: [{ name: 'c', image: 'nginx', ...container }], ...spec },
});
