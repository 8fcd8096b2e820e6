import type { ContainerRuntimeInspection } from '../../../../protocol/index.ts';
import { useTexts } from '../../../i18n/index.ts';
import { StatusDot, type Tone } from '../../../ui/index.ts';
import { Breakable } from '../../../ui/Breakable.tsx';
import type { InsideProps } from '../descriptor.ts';
import { OpenView } from '../OpenView.tsx';
import { useInspection } from '../use-inspection.ts';
import { Rest } from './Holdings.tsx';

const toneOf = (state: string): Tone => (/running/i.test(state) ? 'ok' : /exit/i.test(state) ? 'done' : 'wait');

type Contents = Pick<ContainerRuntimeInspection, 'containers' | 'processes'>;

/** A runtime's containers, including those that have exited, and its processes. */
export function RuntimeInside({ actor }: InsideProps) {
  const inspection = useInspection(actor, 'containerd', 'crio', 'dockerd');
  if (!inspection) return null;
  const { containers, processes, ...rest } = inspection;
  return (
    <>
      <OpenView name="node" subject={actor} />
      <Containers state={{ containers, processes }} />
      <Rest value={rest} />
    </>
  );
}

function Containers({ state }: { readonly state: Contents }) {
  const { t } = useTexts('inside');
  const { containers } = state;
  return (
    <>
      <section className="inside__part">
        <h3 className="facts__title">{t('runtime.containers')}</h3>
        {containers.length === 0 && <p className="soft">{t('runtime.noContainers')}</p>}
        <ul className="inside__items">
          {containers.map(({ id, name, pod, image, state, attempt, called }) => (
            <li key={id} className="queue__pod">
              <StatusDot tone={toneOf(state)}>{name}</StatusDot> <Breakable text={pod} />
              <span className="soft">
                {[image, state, ...(attempt > 0 ? [t('runtime.attempt', { count: attempt + 1 })] : [])].join(' · ')}
              </span>
              {called !== undefined && (
                <small className="runtime__called mono">
                  <Breakable text={called} />
                </small>
              )}
            </li>
          ))}
        </ul>
      </section>
      <ProcessTree state={state} />
    </>
  );
}

const MAX_PODS = 12;

/** The node's processes, as in `pstree`. Containers have their own parent processes, so they outlive the runtime. */
function ProcessTree({ state: { processes, containers } }: { readonly state: Contents }) {
  const { t } = useTexts('inside');
  const { daemons, parent, isPerPod, hasPause } = processes;
  const pods = new Map<string, string[]>();
  for (const { name, pod, state } of containers)
    if (/running/i.test(state)) pods.set(pod, [...(pods.get(pod) ?? []), name]);
  const groups = [...pods].slice(0, MAX_PODS).flatMap(([pod, names]) => {
    const all = hasPause ? ['pause', ...names] : names;
    return isPerPod ? [{ pod, names: all }] : all.map((name) => ({ pod, names: [name] }));
  });
  return (
    <section className="inside__part">
      <h3 className="facts__title">{t('runtime.processes')}</h3>
      <ul className="process-tree mono">
        <li>
          systemd
          <ul>
            {['kubelet', ...daemons].map((daemon) => (
              <li key={daemon}>{daemon}</li>
            ))}
            {groups.map(({ pod, names }) => (
              <li key={`${pod}/${names.join()}`}>
                {parent} <span className="soft">{pod}</span>
                <ul>
                  {names.map((name) => (
                    <li key={name}>{name}</li>
                  ))}
                </ul>
              </li>
            ))}
            {pods.size > MAX_PODS && <li className="soft">…</li>}
          </ul>
        </li>
      </ul>
    </section>
  );
}
