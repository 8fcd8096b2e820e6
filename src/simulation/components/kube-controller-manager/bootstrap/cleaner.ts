import type { Secret } from 'kubernetes-types/core/v1.d.ts';
import type { Typed } from '../../../apimachinery/meta.ts';
import { isNotFound } from '../../../apimachinery/status.ts';
import { isFailure, resources } from '../../../client-go/index.ts';
import type { Process } from '../../../engine/index.ts';
import { bootstrapTokenOf, TOKEN_NAMESPACE } from '../../../kinds/core/bootstrap-token.ts';
import { type ControllerContext, type SyncResult, Controller } from '../context.ts';
import { textOf } from '../failures.ts';

/** Deletes expired bootstrap tokens. Source: kubernetes v1.32 pkg/controller/bootstrap/tokencleaner.go. */
export class TokenCleaner extends Controller {
  private readonly secrets = this.context.informer(resources.secrets);
  private readonly queue = this.context.queue('token_cleaner');

  constructor(context: ControllerContext) {
    super(context);
    const seen = (secret: Typed<Secret>): void => {
      if (bootstrapTokenOf(secret)) this.queue.add(secret.metadata.name!);
    };
    this.secrets.addHandler({ onWrite: seen });
    context.work(this.queue, 1, (key) => this.sync(key));
  }

  private *sync(name: string): Process<SyncResult> {
    const secret = this.secrets.get(TOKEN_NAMESPACE, name);
    const token = secret && bootstrapTokenOf(secret);
    if (!token || token.expiresUs === Infinity) return undefined;
    const leftUs = token.expiresUs - this.context.nowUs;
    if (leftUs > 0) return this.queue.addAfter(name, leftUs);
    const query = { preconditions: { uid: secret.metadata.uid } };
    const reply = yield* this.context.client.resource(resources.secrets).delete(TOKEN_NAMESPACE, name, { query });
    if (isFailure(reply)) return isNotFound(reply) ? undefined : textOf(reply);
    this.context.why('token-cleaner.deleted', `secrets/${TOKEN_NAMESPACE}/${name}`, { token: token.id });
    return undefined;
  }
}
