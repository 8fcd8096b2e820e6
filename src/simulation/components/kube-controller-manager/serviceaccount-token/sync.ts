import type { Secret, ServiceAccount } from 'kubernetes-types/core/v1.d.ts';
import { encodeBase64 } from '../../../apimachinery/base64.ts';
import { signToken } from '../../../apimachinery/jwt.ts';
import { splitKey, type Typed } from '../../../apimachinery/meta.ts';
import { isConflict, isNotFound } from '../../../apimachinery/status.ts';
import { isFailure, resources } from '../../../client-go/index.ts';
import type { Process } from '../../../engine/index.ts';
import type { ControllerContext, SyncResult } from '../context.ts';
import { textOf } from '../failures.ts';
import { NAME, type TokensController } from './controller.ts';

const UID = 'kubernetes.io/service-account.uid';
/** Where kube-apiserver, on the same machine, keeps the key that signs tokens. */
const KEY_FILE = '/etc/kubernetes/pki/sa.key';

export function* syncToken(controller: TokensController, key: string): Process<SyncResult> {
  const { namespace, name } = splitKey(key);
  const secret = controller.secrets.get(namespace, name);
  if (!secret || secret.metadata.deletionTimestamp) return undefined;
  const account = yield* accountOf(controller, secret);
  if (typeof account === 'string') return account;
  return account === undefined
    ? yield* drop(controller.context, secret)
    : yield* fill(controller.context, secret, account);
}

/** Returns the Secret's ServiceAccount, undefined if a live read confirms that it's missing, or an error message. */
function* accountOf(
  controller: TokensController,
  { metadata: { namespace = '', annotations = {} } }: Typed<Secret>,
): Process<Typed<ServiceAccount> | undefined | string> {
  const [name, uid] = [annotations[NAME] ?? '', annotations[UID]];
  const fits = (account: Typed<ServiceAccount> | undefined): account is Typed<ServiceAccount> =>
    account !== undefined && (uid === undefined || uid === account.metadata.uid);
  const cached = controller.accounts.get(namespace, name);
  if (fits(cached)) return cached;
  const live = yield* controller.context.client.resource(resources.serviceAccounts).get(namespace, name);
  if (isFailure(live)) return isNotFound(live) ? undefined : textOf(live);
  return fits(live as Typed<ServiceAccount>) ? (live as Typed<ServiceAccount>) : undefined;
}

function* drop(
  context: ControllerContext,
  { metadata: { namespace = '', name = '', uid } }: Typed<Secret>,
): Process<SyncResult> {
  const reply = yield* context.client
    .resource(resources.secrets)
    .delete(namespace, name, { query: { preconditions: { uid } } });
  if (isFailure(reply)) return isNotFound(reply) || isConflict(reply) ? undefined : textOf(reply);
  context.why('serviceaccount-token.dropped', `secrets/${namespace}/${name}`, { name });
  return undefined;
}

function* fill(context: ControllerContext, secret: Typed<Secret>, account: Typed<ServiceAccount>): Process<SyncResult> {
  const signingKey = context.self.machine.disk.get(KEY_FILE);
  if (typeof signingKey !== 'string') return 'no key to sign tokens with';
  const { namespace = '', name = '', annotations = {} } = secret.metadata;
  const known = secret.data ?? {};
  const ca = encodeBase64(context.config.rootCa);
  if (
    known.token !== undefined &&
    known['ca.crt'] === ca &&
    known.namespace !== undefined &&
    annotations[UID] === account.metadata.uid
  )
    return undefined;
  const token = known.token ?? encodeBase64(signToken(claimsOf(secret, account), signingKey));
  const next = {
    ...secret,
    metadata: {
      ...secret.metadata,
      annotations: { ...annotations, [NAME]: account.metadata.name!, [UID]: account.metadata.uid! },
    },
    data: { ...known, 'ca.crt': ca, namespace: encodeBase64(namespace), token },
  };
  const reply = yield* context.client.resource(resources.secrets).update(next);
  if (isFailure(reply)) return isNotFound(reply) || isConflict(reply) ? undefined : textOf(reply);
  context.why('serviceaccount-token.filled', `secrets/${namespace}/${name}`, {
    name,
    account: account.metadata.name!,
  });
  return undefined;
}

/** Source: kubernetes v1.32 pkg/serviceaccount/legacy.go, LegacyClaims. */
function claimsOf(
  { metadata: { namespace, name } }: Typed<Secret>,
  { metadata: account }: Typed<ServiceAccount>,
): object {
  const about = 'kubernetes.io/serviceaccount';
  return {
    iss: 'kubernetes/serviceaccount',
    [`${about}/namespace`]: namespace,
    [`${about}/secret.name`]: name,
    [`${about}/service-account.name`]: account.name,
    [`${about}/service-account.uid`]: account.uid,
    sub: `system:serviceaccount:${namespace}:${account.name}`,
  };
}
