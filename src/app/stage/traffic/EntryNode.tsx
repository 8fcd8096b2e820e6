import type { Node, NodeProps } from '@xyflow/react';
import { Split } from 'lucide-react';
import { memo, useContext } from 'react';
import { splitObjectKey } from '../../../read-cluster/objects.ts';
import { useTexts } from '../../i18n/index.ts';
import { useInspection } from '../../kit/components/use-inspection.ts';
import { useConcealed } from '../../state/index.ts';
import { classNames } from '../../ui/class-names.ts';
import { CLOUD } from '../cloud/needed.ts';
import { useIsHighlighted, useSelected } from '../components/useActor.ts';
import { TrafficContext } from './backends.ts';
import { useDescription } from './useDescription.ts';
import './traffic.css';

/** A load balancer, an Ingress or a Gateway, between the users and the Services that it leads to. */
export const EntryNode = memo(function EntryNode({
  data: { subject, width },
}: NodeProps<Node<{ readonly subject: string; readonly width: number }>>) {
  const { t } = useTexts('mechanism');
  const entry = useContext(TrafficContext).entries.find(({ key }) => key === subject);
  const [selected, highlighted] = [useSelected(subject), useIsHighlighted(subject)];
  const { kind = 'LoadBalancer', address = '', rules = [], front, balanced, works } = entry ?? {};
  const isBalancer = kind === 'LoadBalancer';
  const isConcealed = useConcealed();
  const routes = rules.map(({ host = '', path, service }) =>
    isConcealed ? host + path : `${host}${path} → ${splitObjectKey(service).name}`,
  );
  const detail = isBalancer ? `→ ${splitObjectKey(subject).name}` : routes.join(', ') || t('entry.noRoutes');
  const place = balanced && !isBalancer && width >= 520 ? `${t('entry.loadBalancer')} ${address}` : address;
  const isDown = !isBalancer && !works && !isConcealed;
  const isCreating = useInspection(CLOUD, 'cloud')?.list.some(({ service }) => `services/${service}` === front);
  const waiting = isCreating ? 'creating' : 'pending';
  const problem = front === undefined ? 'noController' : isDown ? 'controllerDown' : address ? undefined : waiting;
  const status = problem ? t(`entry.${problem}`) : place;
  const element = useDescription<HTMLDivElement>(`${detail} ${status}`.trim());
  return (
    <div
      ref={element}
      className={classNames(
        'card service service--entry',
        isBalancer && 'service--balancer',
        isBalancer && works && 'service--provisioned',
        selected && 'is-selected',
        highlighted && 'is-highlighted',
      )}
      title={`${detail} ${status}`.trim()}
    >
      {isBalancer && width >= 130 && (width < 190 || width >= 240) && <Split size={14} aria-hidden="true" />}
      {(!isBalancer || width >= 190) && (
        <b className="service__name">
          {isBalancer ? t('entry.loadBalancer') : `${kind} ${splitObjectKey(subject).name}`}
        </b>
      )}
      {width >= (isBalancer ? 300 : 240) && <span className="service__role">{detail}</span>}
      {(isBalancer || width >= (problem ? 190 : 380)) && (
        <span className={classNames('service__address', problem && 'service__address--none')}>{status}</span>
      )}
    </div>
  );
});
