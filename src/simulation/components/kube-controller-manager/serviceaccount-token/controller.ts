import type { Secret, ServiceAccount } from 'kubernetes-types/core/v1.d.ts';
import { encodeBase64 } from '../../../apimachinery/base64.ts';
import { signToken } from '../../../apimachinery/jwt.ts';
import { objectKey, splitKey, type Typed } from '../../../apimachinery/meta.ts';
import { isConflict, isNotFound } from '../../../apimachinery/status.ts';
import { isFailure, resources } from '../../../client-go/index.ts';
import type { Process } from '../../../engine/index.ts';
import { type ControllerContext, type SyncResult, Controller } from '../context.ts';
import { textOf } from '../failures.ts';

const TYPE = 'kubernetes.io/service-account-token';
const NAME = 'kubernetes.io/service-account.name';
const UID = 'kubernetes.io/service-account.uid';
const BY_ACCOUNT = 'account';
/** Where kube-apiserver, on the same machine, keeps the key that signs tokens. */
const KEY_FILE = '/etc/kubernetes/pki/sa.key';

/**
 * Fills Secrets of type service-account-token with a non-expiring token, and deletes them with their ServiceAccount.
 * Source: kubernetes v1.32 pkg/controller/serviceaccount/tokens_controller.go.
 */
export class TokensController extends Controller {
  private readonly accounts = this.context.informer(resources.serviceAccounts);
  private readonly secrets = this.context.informer(resources.secrets);
  private readonly queue = this.context.queue('serviceaccount_tokens_secret');

  constructor(context: ControllerContext) {
    super(context);
    this.secrets.addIndex(BY_ACCOUNT, ({ type, metadata: { namespace, annotations } }) =>
      type === TYPE ? [`${namespace}/${annotations?.[NAME]}`] : [],
    );
    const changed = (secret: Typed<Secret>): void => {
      if (secret.type === TYPE) this.queue.add(objectKey(secret));
    };
    this.secrets.addHandler({ onWrite: changed });
    this.accounts.addHandler({ onAdd: (account) => this.look(account), onDelete: (account) => this.look(account) });
    context.work(this.queue, 1, (key) => this.sync(key));
  }

  /** Queues the Secrets of a ServiceAccount that was created or deleted. */
  private look(account: Typed<ServiceAccount>): void {
    for (const key of this.secrets.store.byIndex(BY_ACCOUNT, objectKey(account)).keys()) this.queue.add(key);
  }

  private *sync(key: string): Process<SyncResult> {
    const { namespace, name } = splitKey(key);
    const secret = this.secrets.get(namespace, name);
    if (!secret || secret.metadata.deletionTimestamp) return undefined;
    const account = yield* this.accountOf(secret);
    if (typeof account === 'string') return account;
    return account === undefined ? yield* this.drop(secret) : yield* this.fill(secret, account);
  }

  /** Returns the Secret's ServiceAccount, undefined if a live read confirms that it's missing, or an error message. */
  private *accountOf({
    metadata: { namespace = '', annotations = {} },
  }: Typed<Secret>): Process<Typed<ServiceAccount> | undefined | string> {
    const [name, uid] = [annotations[NAME] ?? '', annotations[UID]];
    const fits = (account: Typed<ServiceAccount> | undefined): account is Typed<ServiceAccount> =>
      account !== undefined && (uid === undefined || uid === account.metadata.uid);
    const cached = this.accounts.get(namespace, name);
    if (fits(cached)) return cached;
    const live = yield* this.context.client.resource(resources.serviceAccounts).get(namespace, name);
    if (isFailure(live)) return isNotFound(live) ? undefined : textOf(live);
    return fits(live as Typed<ServiceAccount>) ? (live as Typed<ServiceAccount>) : undefined;
  }

  private *drop({ metadata: { namespace = '', name = '', uid } }: Typed<Secret>): Process<SyncResult> {
    const reply = yield* this.context.client
      .resource(resources.secrets)
      .delete(namespace, name, { query: { preconditions: { uid } } });
    if (isFailure(reply)) return isNotFound(reply) || isConflict(reply) ? undefined : textOf(reply);
    this.context.why('serviceaccount-token.dropped', `secrets/${namespace}/${name}`, { name });
    return undefined;
  }

  private *fill(secret: Typed<Secret>, account: Typed<ServiceAccount>): Process<SyncResult> {
    const signingKey = this.context.self.machine.disk.get(KEY_FILE);
    if (typeof signingKey !== 'string') return 'no key to sign tokens with';
    const { namespace = '', name = '', annotations = {} } = secret.metadata;
    const known = secret.data ?? {};
    const ca = encodeBase64(this.context.config.rootCa);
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
    const reply = yield* this.context.client.resource(resources.secrets).update(next);
    if (isFailure(reply)) return isNotFound(reply) || isConflict(reply) ? undefined : textOf(reply);
    this.context.why('serviceaccount-token.filled', `secrets/${namespace}/${name}`, {
      name,
      account: account.metadata.name!,
    });
    return undefined;
  }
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
