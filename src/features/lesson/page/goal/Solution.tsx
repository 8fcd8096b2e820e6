import { Popover } from 'radix-ui';
import { Fragment, useState, type RefObject } from 'react';
import { BlockView } from '../../../../app/guide/document/Blocks.tsx';
import { useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { Button } from '../../../../app/ui/index.ts';
import type { ManifestSolution } from '../../logic/manifest/solution.ts';
import type { Action } from '../../logic/schema.ts';
import { actionBlock } from '../guide/action-block.ts';
import { BesideEditor } from './BesideEditor.tsx';
import { SignedLine } from './SignedLine.tsx';
import { solutionLines } from './solution-lines.ts';

interface SolutionLinkProps {
  readonly isShown: boolean;
  /** See `useSolution`. */
  readonly solution: ManifestSolution | null | undefined;
  readonly editor: RefObject<HTMLElement | null>;
  readonly onUse: (text: string) => void;
}

/** Opens what the solution changes in the manifest. The learner can type it, or have it put in the editor. */
export function SolutionLink({ isShown, solution, editor, onUse }: SolutionLinkProps) {
  const { t } = useTexts('goal');
  // After a reload or Back, it waits for a click.
  const [opensAtOnce] = useState(!isShown);
  if (!isShown || solution === null) return null;
  return (
    <BesideEditor label={t('solution.title')} editor={editor} defaultOpen={opensAtOnce}>
      <p className="goal-examples__head">
        <span role="status">{t(solution ? 'solution.title' : 'solution.preparing')}</span>
        {solution && (
          <Popover.Close asChild>
            <Button look="primary" onClick={() => onUse(solution.text)}>
              {t('solution.use')}
            </Button>
          </Popover.Close>
        )}
      </p>
      {solution && (
        <pre className="card--well">
          {solutionLines(solution.original, solution.text).map(({ sign, text }, at) => (
            <SignedLine key={at} line={`${sign} ${text}`} />
          ))}
        </pre>
      )}
    </BesideEditor>
  );
}

interface SolutionCommandsProps {
  readonly solution: ManifestSolution | null;
  readonly actions: readonly Action[];
}

/** The part of a solution that isn't in the manifest. */
export function SolutionCommands({ solution, actions }: SolutionCommandsProps) {
  const { t } = useTexts('goal');
  const language = useLanguage();
  const groups = solution
    ? ([
        ['first', solution.first],
        ['last', solution.last],
      ] as const)
    : ([['title', actions]] as const);
  return groups.map(([label, group]) => (
    <Fragment key={label}>
      {group.length > 0 && <strong>{t(`solution.${label}`)}</strong>}
      {group.map((action, at) => (
        <BlockView key={at} block={actionBlock(action, language, false)} />
      ))}
    </Fragment>
  ));
}
