import { useLanguage } from '../../i18n/index.ts';
import { arrange } from '../../feature-api/arrange.ts';
import { menuActions } from '../../feature-api/index.ts';
import { Slot } from '../../feature-api/Slot.tsx';
import { Button } from '../../ui/index.ts';

/** The features' sections, below a row of links to them, since a long section pushes the others out of view. */
export function LearnPanel({ onDone }: { readonly onDone: () => void }) {
  useLanguage();
  const links = menuActions('learn');
  return (
    <>
      <div className="rail__contents">
        {arrange<(typeof links)[number]>([], links).map(({ id, label, run }) => (
          <Button key={id} look="quiet" onClick={run}>
            {label}
          </Button>
        ))}
      </div>
      <Slot name="learnPanel" onDone={onDone} />
    </>
  );
}
