import { workers } from '../../src/protocol/scenarios/topology.ts';
import type { KubeObject } from '../../src/simulation/apimachinery/meta.ts';
import type {
  ApiRequest,
  ApiResponse,
  Credential,
  NonResourceResponse,
} from '../../src/simulation/apimachinery/request.ts';
import { Client } from '../../src/simulation/client-go/index.ts';
import { Cluster } from '../../src/simulation/cluster/cluster.ts';
import type { Process } from '../../src/simulation/engine/index.ts';
import { kindByKind } from '../../src/simulation/kinds/registry.ts';

type Ask = Partial<ApiRequest> & Pick<ApiRequest, 'verb' | 'resource'>;

const SECOND = 1_000_000;

/** A full cluster with RBAC, and an external client that can call its API server as any user. */
export class AccessWorld {
  readonly cluster = Cluster.create({
    seed: 'access',
    topology: workers({ count: 2, firstIndex: 0, hollow: true, controlPlaneNode: false }),
    freeze: true,
  });

  constructor() {
    this.pass(15);
  }

  pass(seconds: number): void {
    this.cluster.runUntil(this.cluster.nowUs + seconds * SECOND);
  }

  /** Sends a request as `request.user`, which defaults to kubernetes-admin. */
  ask(request: Ask): ApiResponse<unknown> {
    const full = { group: '', version: 'v1', namespace: 'default', ...request };
    return this.run(this.client(request.user ?? 'kubernetes-admin').send<unknown>(full));
  }

  fetch(path: string, credential?: Credential, user = 'kubernetes-admin'): NonResourceResponse {
    return this.run(this.client(user).fetch(path, 'application/json', credential));
  }

  /** Creates an object as the admin. */
  apply(body: object): void {
    const object = body as KubeObject;
    const group = object.apiVersion.includes('/') ? object.apiVersion.split('/')[0] : '';
    const { resource, namespaced } = kindByKind(group, object.kind)!;
    const { code, body: answer } = this.ask({
      verb: 'create',
      group,
      resource,
      namespace: namespaced ? object.metadata.namespace : undefined,
      body,
    });
    if (code !== 201) throw new Error(JSON.stringify(answer));
  }

  /** A SubjectAccessReview; `what` is `resource[.group][/subresource]`. */
  may(user: string, verb: string, what: string, namespace: string, name = ''): boolean {
    const [whole, subresource = ''] = what.split('/');
    const [resource, ...group] = whole.split('.');
    return this.review(user, {
      resourceAttributes: { verb, group: group.join('.'), resource, subresource, namespace, name },
    });
  }

  mayGet(user: string, path: string): boolean {
    return this.review(user, { nonResourceAttributes: { verb: 'get', path } });
  }

  whoAmI(credential: Credential, user = 'kubernetes-admin'): object {
    const body = { apiVersion: 'authentication.k8s.io/v1', kind: 'SelfSubjectReview', metadata: {} };
    const answer = this.ask({
      verb: 'create',
      group: 'authentication.k8s.io',
      resource: 'selfsubjectreviews',
      namespace: undefined,
      body,
      user,
      credential,
    });
    return (answer.body as { status: { userInfo: object } }).status.userInfo;
  }

  private review(user: string, question: object): boolean {
    const body = {
      apiVersion: 'authorization.k8s.io/v1',
      kind: 'SubjectAccessReview',
      metadata: {},
      spec: { user, ...question },
    };
    const answer = this.ask({
      verb: 'create',
      group: 'authorization.k8s.io',
      resource: 'subjectaccessreviews',
      namespace: undefined,
      body,
    });
    return (answer.body as { status: { allowed: boolean } }).status.allowed;
  }

  private client(user: string): Client {
    const { kubectl, apiserver } = this.cluster.assembly;
    return new Client(kubectl, () => apiserver, { user, userAgent: 'test', qps: -1 });
  }

  private run<T>(process: Process<T>): T {
    const { kubectl } = this.cluster.assembly;
    let result: { readonly value: T } | undefined;
    kubectl.start();
    kubectl.spawn(process, 0).onDone = (value) => (result = { value: value as T });
    this.cluster.runUntil(this.cluster.nowUs + 30 * SECOND, Infinity, () => result !== undefined);
    if (result === undefined) throw new Error('no answer came');
    return result.value;
  }
}
