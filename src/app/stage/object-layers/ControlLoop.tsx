import { Eye, Hourglass, Scale, Wrench } from 'lucide-react';
import { useContext, type CSSProperties } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore } from '../../state/index.ts';
import { classNames } from '../../ui/class-names.ts';
import { bottomOf, styleOf } from '../../kit/look/geometry.ts';
import { ColorsContext, cssHue, versionOf } from '../../kit/look/workload-colors.ts';
import { isRefusal, type operatorRequests } from './facts.ts';
import { loopPhases, type Phase } from './loop-phases.ts';
import { PodLink, type LayerProps } from './parts.tsx';
import { definitionsOf } from './choose-layer.ts';
import './control-loop.css';

const ICONS = { observe: Eye, compare: Scale, act: Wrench, wait: Hourglass };

/** An operator's loop, between its pod and the API server, with the requests of its latest pass. */
export function ControlLoop(props: LayerProps & NonNullable<ReturnType<typeof operatorRequests>>) {
  const { moment, layout, area, reach, pod, requests } = props;
  const { t } = useTexts('objectLayers');
  const [{ lane, compact }, to, record] = [layout, reach(pod), moment.world.object(pod)];
  const color = useContext(ColorsContext).get(record ? versionOf(record) : '');
  // Among a question's choices, a highlighted phase would look like the answer.
  const isAsked = useStore(useAppStore().highlight, ({ offered }) =>
    offered?.some((name) => name.startsWith('operator/')),
  );
  const box = { ...area, y: lane.y + 6, height: lane.height - (compact ? 10 : 16) };
  return (
    <div style={{ '--subject': cssHue(color) } as CSSProperties}>
      <svg className="subject-lines" aria-hidden="true">
        {to && <PodLink from={{ x: to.line?.[0]?.x ?? 0, y: bottomOf(box) }} to={to} />}
      </svg>
      <ol className="control-loop" style={styleOf(box)} aria-label={t('operator.loop')}>
        {loopPhases(requests, definitionsOf(moment.world), moment.nowUs).map((phase) => (
          <PhaseCard key={phase.name} {...phase} isCurrent={phase.isCurrent && !isAsked} isShort={lane.width < 620} />
        ))}
      </ol>
    </div>
  );
}

function PhaseCard({ name, request, earlier, isCurrent, isShort }: Phase & { readonly isShort: boolean }) {
  const { t } = useTexts('objectLayers');
  const Icon = ICONS[name];
  const path = request && [request.resource, request.name, request.subresource].filter(Boolean).join('/');
  const idle = earlier ? t('operator.earlier', { verb: earlier }) : t('operator.skipped');
  const sent = request ? `${request.verb} ${path}` : idle;
  const failure = request && request.code >= 400 ? `${request.reason} (${request.code})` : '';
  const short = request ? `${request.verb} ${failure ? request.code : request.name}` : sent;
  return (
    <li
      className={classNames('control-loop__phase', request && isRefusal(request) && 'subject--refused')}
      data-part={`operator/${name}`}
      data-sent={request && ''}
      aria-current={isCurrent ? 'step' : undefined}
      title={[t(`operator.about.${name}`), request && sent, failure].filter(Boolean).join('\n')}
    >
      <b>
        <Icon size="1em" aria-hidden="true" />
        {t(`operator.phase.${name}`)}
        {!isShort && failure && <span>{failure}</span>}
      </b>
      {name !== 'wait' && <span>{isShort ? short : sent}</span>}
    </li>
  );
}
