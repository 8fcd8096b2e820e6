import type { Node, NodeProps } from '@xyflow/react';
import { memo, useContext } from 'react';
import { useTexts } from '../../i18n/index.ts';
import { splitObjectKey, useConcealed } from '../../state/index.ts';
import { classNames } from '../class-names.ts';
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
  const problem = front === undefined ? 'noController' : isDown ? 'controllerDown' : address ? undefined : 'pending';
  const status = problem ? t(`entry.${problem}`) : place;
  const element = useDescription<HTMLDivElement>(`${detail} ${status}`.trim());
  return (
    <div
      ref={element}
      className={classNames('service service--entry', selected && 'is-selected', highlighted && 'is-highlighted')}
      title={`${detail} ${status}`.trim()}
    >
      <b className="service__name">
        {isBalancer ? t('entry.loadBalancer') : `${kind} ${splitObjectKey(subject).name}`}
      </b>
      {width >= 240 && <span className="service__role">{detail}</span>}
      {width >= (isBalancer || problem ? 190 : 380) && (
        <span className={classNames('service__address', problem && 'service__address--none')}>{status}</span>
      )}
    </div>
  );
});
