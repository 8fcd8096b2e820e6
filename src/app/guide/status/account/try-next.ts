import type { ActionRecord } from '../../../../protocol/index.ts';
import { translate, type Language } from '../../../i18n/index.ts';
import { deleteObject, kubectl } from '../../../stage/interactions/actions.ts';
import { isReady, store } from '../../../state/index.ts';
import type { Action } from '../../document/model.ts';

const SHOP = 'deployments/default/shop';

/** In the demo shop, the action that follows naturally from a result: from scaling to a lost pod, and on to releases. */
export function tryNext({ kind, subjects, result }: ActionRecord, language: Language): Action | undefined {
  const t = translate('account', language);
  const { world } = store();
  const { name, image } = world.object(SHOP)?.object['spec'].template.spec.containers[0] ?? {};
  const pod = world.ownPods.keys('').find((key) => key.startsWith('pods/default/shop-') && isReady(world.object(key)!));
  if (result?.outcome !== 'done' || !pod || !/^\w+\/default\/shop\b/.test(subjects[0] ?? '')) return undefined;
  const release = (tag: string) => (): void => kubectl(`kubectl set image deployment/shop ${name}=nginx:${tag}`);
  if (kind === 'scale') return { label: t('next.deletePod'), run: () => deleteObject(pod) };
  if (kind === 'delete-pod' && image === 'nginx:1.27') return { label: t('next.release'), run: release('1.28') };
  if (kind === 'rollout' && image === 'nginx:1.28') return { label: t('next.breakRelease'), run: release('oops') };
  return undefined;
}
