import { useEffect, useState } from 'react';
import { store } from '../../../../app/state/index.ts';
import { JobRunner } from '../../../../session/jobs/runner.ts';
import type { ManifestSolution, SolutionRequest } from '../../logic/manifest/solution.ts';
import { fillAll } from '../../logic/values.ts';
import type { Player } from '../player/player.ts';
import { copyOf, runnerOptions } from '../task-tests/task-tests.ts';
import { HOME } from '../../../../app/state/commands/home.ts';

/** The current goal's solution as YAML. Undefined while it isn't wanted or ready, and null if it has only commands. */
export function useSolution(player: Player, isWanted: boolean): ManifestSolution | null | undefined {
  const [solution, setSolution] = useState<ManifestSolution | null>();
  useEffect(() => {
    if (!isWanted) return undefined;
    const runner = new JobRunner<SolutionRequest, ManifestSolution | null>('manifest-solution', runnerOptions(store()));
    const manifest = fillAll(player.step!.manifest!, player.visits.at(-1)!.values);
    runner.start(
      { session: copyOf(store(), player.untouchedUs), manifest, actions: player.solution, home: HOME },
      (outcome) => {
        setSolution('result' in outcome ? outcome.result : null);
        runner.close();
      },
    );
    return () => runner.close();
  }, [player, isWanted]);
  return solution;
}
