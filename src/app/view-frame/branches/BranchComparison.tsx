import { useCallback, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { useLanguage, useTexts } from '../../i18n/index.ts';
import { Stage } from '../Stage.tsx';
import { branchName } from '../../kit/names/branch-name.ts';
import { AppStoreContext, type GhostLane, store, type Store, viewUs } from '../../state/index.ts';
import { Button, Icon, IconButton } from '../../ui/index.ts';
import { Differences } from './Differences.tsx';
import { differencesOf, type Difference } from './facts.ts';
import { largeClusterDifferencesOf } from './large-cluster-facts.ts';
import { useBothWorlds, useSibling } from './useSibling.ts';
import './branch-comparison.css';

/** Compares the current branch with an abandoned one at the same time. A narrow screen shows one at a time. */
export function BranchComparison({ narrow }: { readonly narrow: boolean }) {
  const ghost = useStore(store().playback, ({ ghosts, comparedId }) => ghosts.find(({ id }) => id === comparedId));
  return ghost ? <Pair key={ghost.id} ghost={ghost} narrow={narrow} /> : null;
}

type Side = 'here' | 'there';

function Pair({ ghost, narrow }: { readonly ghost: GhostLane; readonly narrow: boolean }) {
  const other = useSibling(ghost);
  const differences = useDifferences(other);
  const [side, setSide] = useState<Side>('there');
  useRoomForTwo();
  return (
    <div className="branch-comparison">
      {narrow && <Switch side={side} onChange={setSide} />}
      {(!narrow || side === 'here') && (
        <div className="branch-comparison__side">
          <div className="branch-comparison__name">
            <Name side="here" ghost={ghost} narrow={narrow} />
          </div>
          <Stage />
        </div>
      )}
      {(!narrow || side === 'there') && <OtherSide ghost={ghost} other={other} narrow={narrow} />}
      <Differences differences={differences} />
    </div>
  );
}

/** What was done in one future and not in the other. On a narrow screen, the switch says which of the two it is. */
function Name({ side, ghost, narrow }: { readonly side: Side; readonly ghost: GhostLane; readonly narrow: boolean }) {
  const { t } = useTexts('timeline');
  const { t: tFutures } = useTexts('futures');
  const present = useStore(store().playback, () => store().session.file.commands);
  const [own, other] = side === 'here' ? [present, ghost.commands] : [ghost.commands, present];
  const name = branchName(own, other, useLanguage());
  return <span title={name}>{narrow ? name : tFutures('named', { side: t(side), name })}</span>;
}

/** Switches between the two branches on a narrow screen. */
function Switch({ side, onChange }: { readonly side: Side; readonly onChange: (side: Side) => void }) {
  const { t } = useTexts('timeline');
  return (
    <div className="branch-comparison__name" role="group" aria-label={t('compare')}>
      {(['here', 'there'] as const).map((one) => (
        <Button key={one} look="quiet" aria-pressed={side === one} onClick={() => onChange(one)}>
          {t(one)}
        </Button>
      ))}
      <Close />
    </div>
  );
}

function Close() {
  const { t } = useTexts('timeline');
  return (
    <IconButton
      label={t('stopComparing')}
      className="branch-comparison__close"
      onClick={() => store().playback.setState({ comparedId: null })}
    >
      <Icon name="close" />
    </IconButton>
  );
}

function OtherSide({
  ghost,
  other,
  narrow,
}: {
  readonly ghost: GhostLane;
  readonly other: Store;
  readonly narrow: boolean;
}) {
  const { t } = useTexts('timeline');
  const ready = useStore(other.playback, (state) => state.ready);
  return (
    <div className="branch-comparison__side branch-comparison__side--other">
      <div className="branch-comparison__name">
        <Name side="there" ghost={ghost} narrow={narrow} />
        <Button onClick={() => void store().branches.returnTo(ghost.id)}>{t('returnTo')}</Button>
        {!narrow && <Close />}
      </div>
      {ready ? (
        <AppStoreContext value={other}>
          <Stage onlooker={t('there')} />
        </AppStoreContext>
      ) : (
        <p className="branch-comparison__wait" role="status">
          {t('preparing')} …
        </p>
      )}
    </div>
  );
}

/** Two stages need the side column's space, so it's collapsed during the comparison. */
function useRoomForTwo(): void {
  useEffect(() => store().settings.getState().override('columnCollapsed', true), []);
}

/** The current differences. Undefined until both branches have reached the same time. */
function useDifferences(other: Store): readonly Difference[] | undefined {
  const [found, setFound] = useState<readonly Difference[]>();
  const look = useCallback(() => {
    const [here, there] = [store().playback.getState(), other.playback.getState()];
    if (there.ready && Math.abs(viewUs(here) - viewUs(there)) < 50_000)
      setFound(
        store().largeCluster.exists
          ? largeClusterDifferencesOf(store().largeCluster, other.largeCluster)
          : differencesOf(store().world.tables, other.world.tables),
      );
  }, [other]);
  useBothWorlds(other, look);
  useMarks(found);
  return found;
}

/** Outlines the differences on both stages with a style sheet, so that cards don't have to subscribe to them. */
function useMarks(differences: readonly Difference[] | undefined): void {
  const [sheet] = useState(() => new CSSStyleSheet());
  useEffect(() => {
    document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
    return () => void (document.adoptedStyleSheets = document.adoptedStyleSheets.filter((other) => other !== sheet));
  }, [sheet]);
  useEffect(() => {
    const selectorOf = ({ target }: Difference): string => `.branch-comparison [data-target=${JSON.stringify(target)}]`;
    const rule = (some: readonly Difference[], style: string): string =>
      some.length === 0 ? '' : `${some.map(selectorOf).join(',')}{${style}}`;
    const all = differences ?? [];
    sheet.replaceSync(
      rule(
        all.filter(({ only }) => only === undefined),
        'outline:2px solid var(--ink);outline-offset:2px',
      ) +
        rule(
          all.filter(({ only }) => only !== undefined),
          'outline:2px dashed var(--ink);outline-offset:2px',
        ),
    );
  }, [sheet, differences]);
}
