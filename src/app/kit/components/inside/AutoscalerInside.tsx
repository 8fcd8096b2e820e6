import type { AutoscaledNode } from '../../../../protocol/index.ts';
import { formatVirtual, useTexts } from '../../../i18n/index.ts';
import type { InsideProps } from '../descriptor.ts';
import { useInspection } from '../use-inspection.ts';

/** Shows the node group's size and limits, the machines being provisioned, and each node's scale-down status. */
export function AutoscalerInside({ actor }: InsideProps) {
  const { t } = useTexts('inside');
  const inspection = useInspection(actor, 'cluster-autoscaler');
  if (!inspection) return null;
  const { leader, size, min, max, coming, problem, retryAtUs, nodes } = inspection;
  if (!leader) return <p className="soft">{t('autoscaler.spare')}</p>;
  return (
    <>
      <p>{t('autoscaler.size', { size, min, max })}</p>
      {problem !== '' && <p className="tone--bad">{t('autoscaler.problem', { problem })}</p>}
      {retryAtUs > 0 && <p>{t('autoscaler.retry', { time: clock(retryAtUs) })}</p>}
      <ul className="inside__off">
        {coming.map((name) => (
          <li key={name}>
            <span className="inside__title">{name}</span> <span className="tone--wait">{t('autoscaler.coming')}</span>
          </li>
        ))}
        {nodes.map((node) => (
          <Line key={node.name} node={node} min={min} />
        ))}
      </ul>
    </>
  );
}

/** Formats a time without milliseconds, since it can be minutes away. */
const clock = (atUs: number): string => formatVirtual(atUs).replace(/\.\d+$/, '');

function Line({ node, min }: { readonly node: AutoscaledNode; readonly min: number }) {
  const { t } = useTexts('inside');
  const { name, utilisation, state, pod, goesAtUs } = node;
  // An unneeded node without a removal time means that the group is at its minimum size.
  const why = state === 'Unneeded' && goesAtUs === 0 ? 'NodeGroupMinSizeReached' : state;
  const values = { percent: utilisation, pod: pod.slice(pod.indexOf('/') + 1), time: clock(goesAtUs), min };
  return (
    <li>
      <span className="inside__title">{name}</span> <span className="soft">{t(`autoscaler.state.${why}`, values)}</span>
    </li>
  );
}
