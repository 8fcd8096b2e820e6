import { useTexts } from '../../i18n/index.ts';
import { useInspection } from '../../kit/components/use-inspection.ts';
import './attachments.css';

const MAX_RESOURCES = 4;

/** How many watches an API server has open, and on which resources most of them are. */
export function OpenWatches({ actor }: { readonly actor: string }) {
  const { t } = useTexts('mechanism');
  const { watchers = 0, resources = [] } = useInspection(actor, 'kube-apiserver') ?? {};
  const most = resources
    .toSorted((a, b) => b.watchers - a.watchers)
    .slice(0, MAX_RESOURCES)
    .map((one) => `${one.resource.split('.')[0]} ${one.watchers}`);
  return <span className="open-watches">{t('attached.watches', { watchers, resources: most.join(', ') })}</span>;
}
