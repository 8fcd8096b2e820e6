import type { ConfigMap, Secret } from 'kubernetes-types/core/v1.d.ts';
import { signDetached } from '../../../apimachinery/jwt.ts';
import type { Typed } from '../../../apimachinery/meta.ts';
import { isConflict, isNotFound } from '../../../apimachinery/status.ts';
import { isFailure, resources } from '../../../client-go/index.ts';
import type { Process } from '../../../engine/index.ts';
import { bootstrapTokenOf } from '../../../kinds/core/bootstrap-token.ts';
import { type ControllerContext, type SyncResult, Controller } from '../context.ts';
import { textOf } from '../failures.ts';

const NAMESPACE = 'kube-public';
const NAME = 'cluster-info';
const PREFIX = 'jws-kubeconfig-';

/**
 * Signs the public cluster-info ConfigMap with every bootstrap token, so that a token's holder can verify it. Source:
 * kubernetes v1.32 pkg/controller/bootstrap/bootstrapsigner.go.
 */
export class BootstrapSigner extends Controller {
  private readonly maps = this.context.informer(resources.configMaps);
  private readonly secrets = this.context.informer(resources.secrets);
  private readonly queue = this.context.queue('bootstrap_signer_queue');

  constructor(context: ControllerContext) {
    super(context);
    const told = ({ metadata: { namespace, name } }: Typed<ConfigMap>): void => {
      if (namespace === NAMESPACE && name === NAME) this.queue.add(NAME);
    };
    const changed = (secret: Typed<Secret>): void => {
      if (bootstrapTokenOf(secret)) this.queue.add(NAME);
    };
    this.maps.addHandler({ onWrite: told });
    this.secrets.onChange(changed);
    context.work(this.queue, 1, () => this.sync());
  }

  private *sync(): Process<SyncResult> {
    const map = this.maps.get(NAMESPACE, NAME);
    const content = map?.data?.['kubeconfig'];
    if (!map || content === undefined) return undefined;
    const others = Object.entries(map.data!).filter(([key]) => !key.startsWith(PREFIX));
    const signatures = [...this.secrets.store.values()].flatMap((secret) => {
      const token = bootstrapTokenOf(secret);
      if (!token?.usages.includes('signing') || token.expiresUs <= this.context.nowUs) return [];
      return [[`${PREFIX}${token.id}`, signDetached(content, token.id, token.secret)]];
    });
    const data = Object.fromEntries([...others, ...signatures]) as Record<string, string>;
    const before = map.data!;
    if (
      Object.keys(data).length === Object.keys(before).length &&
      Object.keys(data).every((key) => data[key] === before[key])
    )
      return undefined;
    const reply = yield* this.context.client.resource(resources.configMaps).update({ ...map, data });
    return !isFailure(reply) || isNotFound(reply) || isConflict(reply) ? undefined : textOf(reply);
  }
}
