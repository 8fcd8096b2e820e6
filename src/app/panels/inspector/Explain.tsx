import { useStore } from 'zustand';
import type { SimulationCommand } from '../../../protocol/index.ts';
import { splitObjectKey } from '../../../read-cluster/objects.ts';
import { componentOf } from '../../kit/components/index.ts';
import { Glossed } from '../../guide/glossary/Glossed.tsx';
import { messagesOf, useLanguage, useTexts } from '../../i18n/index.ts';
import { namespaceFlag, store, useMayChange, viewUs, voidsStorm, type Target } from '../../state/index.ts';
import { Button, useThrottled } from '../../ui/index.ts';
import { looksReady } from '../../state/queries/stale-ready.ts';
import { problemOf } from './problem.ts';
import { useNow } from './useNow.ts';

const revisionOf = ({ revision }: { readonly revision: number }): number => revision;

/** The selected item's state and its problem, with a button that breaks or repairs it. */
export function State({ target }: { readonly target: Target }) {
  const { t } = useTexts('panels');
  const { world, marks, playback } = store();
  const now = useNow(target);
  // A problem can come from a pod's status or an event.
  useThrottled(playback, revisionOf, 500);
  const record = world.object(target.key);
  const stale = record && looksReady(record) && record.pod;
  const problem = record && problemOf({ world, marks, atUs: viewUs(playback.getState()) }, record);
  return (
    <div className="explain">
      {now !== undefined && <p className={`card--well explain__now tone--${now.tone}`}>{now.text}</p>}
      {stale && <p>{t('explain.staleReady', { ready: `${stale.ready}/${stale.total}` })}</p>}
      {problem !== undefined && <p className="card--well tone--bad explain__problem">{problem}</p>}
      <TryIt target={target} />
    </div>
  );
}

/** Explains the selected item: what it is, what it talks to and what breaks without it. */
export function Explain({ target }: { readonly target: Target }) {
  const { t } = useTexts('panels');
  const lines = useLines(target);
  if (!lines) return null;
  return (
    <section className="explain">
      <p className="explain__what">
        <Glossed text={lines.what} />
      </p>
      <dl>
        <dt>{t(target.kind === 'actor' ? 'explain.talksTo' : 'explain.who')}</dt>
        <dd>
          <Glossed text={lines.who} />
        </dd>
        <dt>{t('explain.without')}</dt>
        <dd>
          <Glossed text={lines.without} />
        </dd>
        {lines.docker !== undefined && (
          <>
            <dt>{t('explain.docker')}</dt>
            <dd>{lines.docker}</dd>
          </>
        )}
      </dl>
    </section>
  );
}

interface Lines {
  readonly what: string;
  readonly who: string;
  readonly without: string;
  readonly docker?: string;
}

function useLines(target: Target): Lines | undefined {
  const language = useLanguage();
  const component = useStore(store().world.cell('actors', target.key), (actor) => actor?.component ?? '');
  const { resource } = splitObjectKey(target.key);
  const kinds: Readonly<Record<string, Lines>> | undefined = messagesOf('kinds', language);
  if (target.kind === 'object') return kinds?.[resource];
  const part = componentOf(component);
  const help = part && messagesOf('componentHelp', language)?.[part.textKey];
  return help && { ...help, who: help.talksTo };
}

interface Deed {
  readonly word: 'stop' | 'start' | 'unplug' | 'plug' | 'delete';
  readonly command: SimulationCommand;
  readonly code: string;
}

/** Returns the action that best demonstrates the target's purpose. */
function useTaskRunner({ kind, key }: Target): Deed | undefined {
  const { world } = store();
  const state = useStore(world.cell('actors', key), (actor) => actor?.state);
  const { resource, namespace, name } = splitObjectKey(key);
  const powered = useStore(world.cell('machines', name), (machine) => machine?.powered);
  const canPowerOn = !useStore(store().playback, voidsStorm('restore'));
  const fault = (
    word: Deed['word'],
    type: 'stop' | 'start' | 'thaw' | 'power-off' | 'power-on',
    target: string,
  ): Deed => ({
    word,
    command: { type: 'fault', fault: type, target },
    code: `fault ${type} ${target}`,
  });
  if (kind === 'actor') {
    const component = world.get('actors', key)?.component ?? '';
    if (state === undefined || componentOf(component)?.unbreakable) return undefined;
    if (state === 'running') return fault('stop', 'stop', key);
    return fault('start', state === 'frozen' ? 'thaw' : 'start', key);
  }
  if (resource === 'nodes' && powered === true) return fault('unplug', 'power-off', name);
  if (resource === 'nodes' && powered === false && canPowerOn) return fault('plug', 'power-on', name);
  if (resource !== 'pods' || !world.object(key)) return undefined;
  const line = `kubectl delete pod ${name}${namespaceFlag(namespace)} --wait=false`;
  return { word: 'delete', command: { type: 'kubectl', line }, code: line };
}

function TryIt({ target }: { readonly target: Target }) {
  const { t } = useTexts('panels');
  const deed = useTaskRunner(target);
  if (!useMayChange(target.key) || !deed) return null;
  return (
    <Button
      title={deed.word === 'delete' ? deed.code : undefined}
      onClick={() => void store().actAndNotify(deed.command, deed.code)}
    >
      {t(`explain.try.${deed.word}`)}
    </Button>
  );
}
