import type { TokenRequest } from 'kubernetes-types/authentication/v1.d.ts';
import { type FieldError, invalid as invalidField, path } from '../../../apimachinery/field.ts';
import { signToken } from '../../../apimachinery/jwt.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import { generateUid } from '../../../apimachinery/names.ts';
import type { ApiResponse } from '../../../apimachinery/request.ts';
import {
  badRequest,
  conflict,
  forbidden,
  invalid,
  isStatusFailure,
  notFound,
  type Status,
} from '../../../apimachinery/status.ts';
import { EPOCH_UNIX_SECONDS, formatTime } from '../../../apimachinery/time.ts';
import type { Process } from '../../../engine/index.ts';
import { claimsOf, ISSUER, type TokenTerms } from '../authentication/claims.ts';
import { nodeOf } from '../rbac/node-authorizer.ts';
import { respond, type Scope } from '../scope.ts';
import type { ApiServer } from '../server.ts';

const GROUP = 'authentication.k8s.io';
const HOUR_SECONDS = 3_600;
const YEAR_SECONDS = 365 * 24 * HOUR_SECONDS;
const LEAST_SECONDS = 600;
const MOST_SECONDS = 0x1_0000_0000;
/**
 * The lifetime that a pod's projected volume requests. Such tokens are extended to a year, for programs that read the
 * token only once.
 */
const VOLUME_SECONDS = HOUR_SECONDS + 7;

type Spec = Partial<TokenRequest['spec']>;
type Bound = Pick<TokenTerms, 'pod' | 'node' | 'secret'>;

/** POST serviceaccounts/token. Source: kubernetes v1.32 pkg/registry/core/serviceaccount/storage/token.go, Create. */
export function* createToken(server: ApiServer, scope: Scope): Process<ApiResponse<unknown>> {
  const request = (scope.request.body ?? {}) as Partial<KubeObject>;
  const found = yield* server.storage.get(scope.place());
  if (isStatusFailure(found)) return respond(found);
  if (found === undefined) return respond(scope.notFound());
  const given = (request.spec ?? {}) as Spec;
  const spec = {
    audiences: given.audiences?.length ? given.audiences : [ISSUER],
    expirationSeconds: given.expirationSeconds ?? HOUR_SECONDS,
    boundObjectRef: given.boundObjectRef ?? null,
  };
  const errors = lifeErrors(spec.expirationSeconds);
  if (errors.length > 0) return respond(invalid(GROUP, 'TokenRequest', scope.name, errors));
  const bound = boundTo(server, scope, given.boundObjectRef);
  if (isStatusFailure(bound)) return respond(bound);
  const restricted = nodeOf(scope.user) === undefined ? undefined : refuseNode(scope, given.boundObjectRef, bound);
  if (restricted !== undefined) return respond(restricted);
  const token = signToken(claimsOf(found, { ...bound, ...termsOf(server, scope, spec, bound) }), server.access.key);
  const metadata = { name: scope.name, namespace: scope.namespace, creationTimestamp: server.clock.now() };
  const status = { token, expirationTimestamp: formatTime(server.clock.nowUs + spec.expirationSeconds * 1_000_000) };
  return respond({ kind: 'TokenRequest', apiVersion: `${GROUP}/v1`, metadata, spec, status }, 201);
}

/** A kubelet gets tokens for its own pods only. Source: kubernetes v1.32 plugin/pkg/admission/noderestriction/admission.go, admitServiceAccount. */
function refuseNode(scope: Scope, reference: Spec['boundObjectRef'], { pod }: Bound): Status | undefined {
  const refuse = (why: string): Status => forbidden('', 'serviceaccounts', scope.name, why);
  if (pod === undefined) return refuse('node requested token not bound to a pod');
  if (!reference?.uid) return refuse('node requested token with a pod binding without a uid');
  return pod.spec.nodeName === nodeOf(scope.user)
    ? undefined
    : refuse('node requested token bound to a pod scheduled on a different node');
}

function termsOf(
  server: ApiServer,
  { namespace, name }: Scope,
  { audiences, expirationSeconds }: { readonly audiences: readonly string[]; readonly expirationSeconds: number },
  { pod }: Bound,
): TokenTerms {
  const nowSeconds = EPOCH_UNIX_SECONDS + Math.floor(server.clock.nowUs / 1_000_000);
  const extended = pod !== undefined && expirationSeconds === VOLUME_SECONDS && audiences.includes(ISSUER);
  const life = extended
    ? { lifeSeconds: YEAR_SECONDS, warnAfterSeconds: expirationSeconds }
    : { lifeSeconds: expirationSeconds };
  const about = `tokens/${namespace}/${name}/${pod?.metadata.name ?? ''}`;
  return {
    audiences,
    nowSeconds,
    ...life,
    id: generateUid(server.self.engine.naming.next('kube-apiserver/uid', about)),
  };
}

/** Source: kubernetes v1.32 pkg/apis/authentication/validation/validation.go, ValidateTokenRequest. */
function lifeErrors(seconds: number): FieldError[] {
  const at = path('spec', 'expirationSeconds');
  const errors: FieldError[] = [];
  if (seconds < LEAST_SECONDS)
    errors.push(invalidField(at, seconds, 'may not specify a duration less than 10 minutes'));
  if (seconds > MOST_SECONDS)
    errors.push(invalidField(at, seconds, 'may not specify a duration larger than 2^32 seconds'));
  return errors;
}

function boundTo(server: ApiServer, scope: Scope, reference: Spec['boundObjectRef']): Bound | Status {
  if (!reference) return {};
  const { apiVersion = '', kind = '', name = '', uid = '' } = reference;
  const resource = apiVersion === 'v1' ? bindable.get(kind) : undefined;
  if (resource === undefined)
    return badRequest(
      `cannot bind token to object of type ${apiVersion.includes('/') ? apiVersion : `/${apiVersion}`}, Kind=${kind}`,
    );
  const object = server.resources.get('', resource)?.cached(kind === 'Node' ? '' : scope.namespace, name);
  if (object === undefined) return notFound('', resource, name);
  if (uid !== '' && uid !== object.metadata.uid)
    return conflict(
      '',
      resource,
      name,
      `the UID in the bound object reference (${uid}) does not match the UID in record. The object might have been deleted and then recreated`,
    );
  if (kind !== 'Pod') return kind === 'Node' ? { node: { name, uid: object.metadata.uid! } } : { secret: object };
  if (object.spec.serviceAccountName !== scope.name)
    return badRequest(
      `cannot bind token for serviceaccount "${scope.name}" to pod running with different serviceaccount name.`,
    );
  return { pod: object, ...nodeClaim(server, object) };
}

const bindable = new Map([
  ['Pod', 'pods'],
  ['Secret', 'secrets'],
  ['Node', 'nodes'],
]);

function nodeClaim(server: ApiServer, { spec }: KubeObject): Pick<TokenTerms, 'node'> {
  const uid = server.resources.get('', 'nodes')?.cached('', spec.nodeName ?? '')?.metadata.uid;
  return uid === undefined ? {} : { node: { name: spec.nodeName, uid } };
}
