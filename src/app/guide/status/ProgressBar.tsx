import { store, type PlaybackState } from '../../state/index.ts';
import { useThrottled } from '../../ui/index.ts';
import './progress-bar.css';

/** Throttles updates, because each redraw takes CPU time from the work in progress. */
const MOVES_MS = 300;
const fractionOf = ({ progress }: PlaybackState): number | undefined => progress?.fraction;

/** How far a start or a replay is. It's indeterminate until the host reports that. */
export function ProgressBar({ label }: { readonly label: string }) {
  const fraction = useThrottled(store().playback, fractionOf, MOVES_MS);
  return <progress className="progress-bar" max={1} value={fraction} aria-label={label} />;
}
