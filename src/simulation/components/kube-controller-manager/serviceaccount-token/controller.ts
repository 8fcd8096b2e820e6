import type { Secret, ServiceAccount } from 'kubernetes-types/core/v1.d.ts';
import { objectKey, type Typed } from '../../../apimachinery/meta.ts';
import { resources } from '../../../client-go/index.ts';
import { type ControllerContext, Controller } from '../context.ts';
import { controllersModule } from '../lazy.ts';

const TYPE = 'kubernetes.io/service-account-token';
export const NAME = 'kubernetes.io/service-account.name';
const BY_ACCOUNT = 'account';

/**
 * Fills Secrets of type service-account-token with a non-expiring token, and deletes them with their ServiceAccount.
 * Source: kubernetes v1.32 pkg/controller/serviceaccount/tokens_controller.go.
 */
export class TokensController extends Controller {
  readonly accounts = this.context.informer(resources.serviceAccounts);
  readonly secrets = this.context.informer(resources.secrets);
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
    context.work(this.queue, 1, (key) => controllersModule.run(({ syncToken }) => syncToken(this, key)));
  }

  /** Queues the Secrets of a ServiceAccount that was created or deleted. */
  private look(account: Typed<ServiceAccount>): void {
    for (const key of this.secrets.store.byIndex(BY_ACCOUNT, objectKey(account)).keys()) this.queue.add(key);
  }
}
