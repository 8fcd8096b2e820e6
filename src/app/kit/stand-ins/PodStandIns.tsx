import { useId, useState, type FormEvent } from 'react';
import { useStore } from 'zustand';
import { inspectionOf } from '../../../protocol/index.ts';
import { MAX_STARTUP_SECONDS } from '../../../protocol/behaviors/stand-in.ts';
import { useTexts } from '../../i18n/index.ts';
import { store, viewUsEvery } from '../../state/index.ts';
import { Button } from '../../ui/index.ts';
import { isStandIn, specOf, statusesOf } from '../../../read-cluster/containers.ts';
import { topOwnerKeyOf } from '../../../read-cluster/owners.ts';
import { allowsStandIns, imageProblemsOf } from './problems.ts';
import { sendStandIn } from './send.ts';
import { StandInOffer } from './StandInOffer.tsx';
import { PodBehaviors } from './PodBehaviors.tsx';
import './stand-ins.css';

/** The same as `PodStandIns` for a workload, through one of its pods. */
export function WorkloadStandIns({ objectKey }: { readonly objectKey: string }) {
  const { world } = store();
  const key = useStore(world.ownPods.cell(''), (keys) =>
    keys.find((one) => world.object(one) && topOwnerKeyOf(world, world.object(one)!) === objectKey),
  );
  return key && <PodStandIns podKey={key} isForWorkload />;
}

/** The inspector's section about a pod's stand-ins, or the offer of one if its image fails. */
export function PodStandIns({ podKey, isForWorkload }: { readonly podKey: string; readonly isForWorkload?: true }) {
  const { t } = useTexts('standIns');
  const { world, playback, lesson } = store();
  const pod = useStore(world.cell('objects', podKey));
  const times = useStore(
    world.cell('actors', 'outside/registry'),
    (registry) => inspectionOf(registry, 'registry')?.standIns,
  );
  // Whether a container counts as failing depends on the time, and whether to offer anything depends on the lesson.
  useStore(playback, viewUsEvery(1_000_000));
  useStore(lesson, ({ id }) => id);
  const canChange = useStore(playback, () => allowsStandIns(store()));
  if (!pod) return null;
  const images = new Set(
    statusesOf(pod)
      .filter(isStandIn)
      .map((status) => specOf(pod, status).image),
  );
  const problems = canChange ? imageProblemsOf(store(), [podKey]) : [];
  const behaviors = canChange && <PodBehaviors pod={pod} />;
  if (images.size + problems.length === 0) return behaviors;
  return (
    <>
      <section className="pod-stand-ins" aria-label={t('title')}>
        {problems.length > 0 && <StandInOffer problems={problems} />}
        {images.size > 0 && (
          <p>
            <b>{t(isForWorkload ? 'workloadRuns' : 'runs')}</b> {t('meaning')}
          </p>
        )}
        {[...images].map((image) => {
          const seconds = times && startupSecondsOf(times, image);
          return canChange && seconds !== undefined ? (
            <Settings key={image} image={image} seconds={seconds} />
          ) : (
            <p key={image} className="mono">
              {image}
            </p>
          );
        })}
      </section>
      {behaviors}
    </>
  );
}

/** The times are listed by full names, such as `docker.io/library/nginx:latest` for `nginx`. */
const startupSecondsOf = (times: Readonly<Record<string, number>>, image: string): number | undefined =>
  ['', 'docker.io/', 'docker.io/library/']
    .map((prefix) => times[`${prefix}${image}`] ?? times[`${prefix}${image}:latest`])
    .find((seconds) => typeof seconds === 'number');

function Settings({ image, seconds }: { readonly image: string; readonly seconds: number }) {
  const { t } = useTexts('standIns');
  const id = useId();
  const [draft, setDraft] = useState<string>();
  const [isInvalid, setInvalid] = useState(false);
  const text = draft ?? String(seconds);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    const isValid = /^\s*\d+\s*$/.test(text) && Number(text) <= MAX_STARTUP_SECONDS;
    setInvalid(!isValid);
    if (!isValid) return;
    sendStandIn({ images: [image], startupSeconds: Number(text) });
    setDraft(undefined);
  };
  return (
    <form className="pod-stand-ins__settings" aria-label={t('settings', { image })} onSubmit={submit}>
      <b className="mono">{image}</b>
      <div className="pod-stand-ins__row">
        <label htmlFor={id}>{t('startup')}</label>
        <input
          id={id}
          inputMode="numeric"
          value={text}
          aria-invalid={isInvalid}
          aria-describedby={`${id}-hint`}
          onChange={(event) => setDraft(event.target.value)}
        />
        <Button type="submit">{t('set')}</Button>
      </div>
      <p
        id={`${id}-hint`}
        className={isInvalid ? 'pod-stand-ins__error' : 'soft'}
        role={isInvalid ? 'alert' : undefined}
      >
        {isInvalid ? t('invalid', { max: MAX_STARTUP_SECONDS }) : t('startupHint')}
      </p>
      <Button onClick={(event) => sendStandIn({ images: [image], off: true }, event.currentTarget)}>
        {t('turnOff')}
      </Button>
    </form>
  );
}
