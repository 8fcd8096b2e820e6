import { BoundedCache, getOrInsert } from '../../../protocol/collections.ts';
import type { KubeObject } from '../../apimachinery/meta.ts';
import type { Credential } from '../../apimachinery/request.ts';
import { isStatusFailure, type Status, unauthorized } from '../../apimachinery/status.ts';
import { type Actor, Future, type Process } from '../../engine/index.ts';
import type { ResourceTable } from './api-resource.ts';
import { anonymous, MASTERS, type UserInfo } from './authentication.ts';
import { bootstrapUser } from './authentication/bootstrap-tokens.ts';
import { Certificates } from './authentication/certificates.ts';
import { impersonated, refuseImpersonation } from './authentication/impersonation.ts';
import { ServiceAccountTokens } from './authentication/service-account-tokens.ts';
import { signingKey } from './authentication/signing-key.ts';
import { allow, type Attributes, type Authorizer, unionAuthorizer, type AccessVerdict } from './authorization.ts';
import { NodeAuthorizer } from './rbac/node-authorizer.ts';
import { RbacAuthorizer } from './rbac/authorizer.ts';
import { RbacBooks } from './rbac/books.ts';

/** The values of `--authorization-mode`, which are consulted in order. */
export type AuthorizationMode = 'Node' | 'RBAC';

interface AsksFor {
  readonly user: string;
  readonly credential?: Credential;
}

/**
 * Authenticates and authorizes requests. With no authorization modes, everything is allowed. Source: kubernetes v1.32
 * pkg/kubeapiserver/options, BuiltInAuthenticationOptions and BuiltInAuthorizationOptions.
 */
export class Access implements Authorizer {
  readonly tokens: ServiceAccountTokens;
  readonly rbac: RbacAuthorizer;
  readonly key: string;
  /** Undefined if everything is allowed. */
  private readonly chain: Authorizer | undefined;
  private readonly lookup: (resource: string, namespace: string, name: string) => KubeObject | undefined;
  private readonly clock: { readonly nowUs: number };
  private readonly certificates = new Certificates();
  private readonly disguises = new BoundedCache<string, UserInfo>(MEMORY);
  private opened: Future<void> | undefined;

  constructor(self: Actor, resources: ResourceTable, modes: readonly AuthorizationMode[]) {
    const lookup = (this.lookup = (resource, namespace, name) => resources.get('', resource)?.cached(namespace, name));
    this.clock = self.engine;
    this.key = signingKey(self.machine, self.engine.random.stream('kube-apiserver/sa-key'));
    this.tokens = new ServiceAccountTokens(this.key, lookup, self.engine);
    this.rbac = new RbacAuthorizer(new RbacBooks(resources));
    const authorizers: Readonly<Record<AuthorizationMode, () => Authorizer>> = {
      Node: () => new NodeAuthorizer(resources),
      RBAC: () => this.rbac,
    };
    this.chain = modes.length === 0 ? undefined : unionAuthorizer(modes.map((mode) => authorizers[mode]()));
    this.opened = modes.includes('RBAC') ? new Future<void>() : undefined;
  }

  /** True once the server has loaded the RBAC roles. Before that, only the server's own requests are accepted. */
  get open(): boolean {
    return this.opened === undefined;
  }

  /** Releases the requests that are waiting for the roles to load. */
  openDoor(): void {
    const { opened } = this;
    this.opened = undefined;
    opened?.resolve();
  }

  *waitUntilOpen(): Process<void> {
    if (this.opened !== undefined) yield* this.opened.wait();
  }

  /** Authenticates a request. Returns 401 for an invalid token and 403 for impersonation that isn't permitted. */
  identify({ user, credential }: AsksFor): UserInfo | Status {
    if (credential === undefined) return this.certificates.user(user);
    const shown = this.shown(user, credential);
    if (isStatusFailure(shown) || credential.impersonate === undefined) return shown;
    return refuseImpersonation(shown, credential.impersonate, this) ?? this.disguise(credential);
  }

  authorize(attributes: Attributes): AccessVerdict {
    if (this.chain === undefined) return allow;
    // Members of system:masters may do everything, whatever the authorizers say.
    return attributes.user.groups.includes(MASTERS) ? allow : this.chain.authorize(attributes);
  }

  private shown(user: string, { token, groups, expiresUs = Infinity }: Credential): UserInfo | Status {
    if (token !== undefined) {
      const believed = this.tokens.believe(token);
      if (typeof believed !== 'string') return believed.user;
      return bootstrapUser(token, this.lookup, this.clock.nowUs) ?? unauthorized();
    }
    if (this.clock.nowUs > expiresUs) return unauthorized();
    if (user === '') return anonymous;
    return groups === undefined ? this.certificates.user(user) : this.certificates.stranger(user, groups);
  }

  private disguise({ impersonate }: Credential): UserInfo {
    return getOrInsert(this.disguises, JSON.stringify(impersonate), () => impersonated(impersonate!));
  }
}

const MEMORY = 4_096;
