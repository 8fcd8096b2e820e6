import { Command } from 'cmdk';
import { Dialog } from 'radix-ui';
import { useEffect, useMemo, useState } from 'react';
import { GlossaryDialog } from '../../guide/glossary/GlossaryDialog.tsx';
import { messagesOf, translate, useLanguage, useTexts, type Language } from '../../i18n/index.ts';
import { navigate, store, RECENT } from '../../state/index.ts';
import { noteQuestion, takeQuestion } from '../../state/navigation/asked-question.ts';
import { AboveDialogs } from '../../ui/above-dialogs.ts';
import { Icon } from '../../ui/index.ts';
import type { Choice, PageActions } from './choice.ts';
import { ChoiceText, NoAnswer } from './ChoiceText.tsx';
import { useProblemChoices } from './cluster-problems.ts';
import { takeLetters } from '../../ui/early-letters.ts';
import { createFinder } from './find.ts';
import { generalChoices } from './general-choices.ts';
import { withTranslations } from './learning-choices.ts';
import { faultChoices, selectedChoices, thingChoices } from './object-choices.ts';
import { useAnswers } from './useAnswers.ts';

interface Section {
  readonly id: string;
  readonly title: string;
  readonly choices: readonly Choice[];
}

interface PaletteProps {
  readonly actions: PageActions;
  readonly onClose: () => void;
}

/** Answers questions, and searches lessons, terms, actions and objects. Choosing a term opens the glossary instead. */
export function Palette({ actions, onClose }: PaletteProps) {
  const [term, setTerm] = useState<string>();
  const [opener] = useState(document.activeElement);
  const close = (): void => {
    onClose();
    setTimeout(() => opener instanceof HTMLElement && opener.focus());
  };
  if (term === undefined)
    return <SearchDialog actions={actions} onClose={onClose} onDismiss={close} onTerm={setTerm} />;
  return <GlossaryDialog initialQuery={term} onClose={close} />;
}

interface SearchDialogProps extends PaletteProps {
  /** Closes the palette without a choice. */
  readonly onDismiss: () => void;
  readonly onTerm: (word: string) => void;
}

function SearchDialog({ actions, onClose, onDismiss, onTerm }: SearchDialogProps) {
  const [{ t }, { t: tShell }] = [useTexts('palette'), useTexts('shell')];
  const { t: tSearch } = useTexts('search');
  const [query, setQuery] = useState('');
  const answers = useAnswers(useLanguage());
  const sections = useSections(actions, query.trim(), answers.choices, onTerm);
  const [marked, setMarked] = useState('');
  const best = sections[0] ? valueOf(sections[0], sections[0].choices[0]!) : '';
  // Keep the best result selected for Enter, since results can update after the keystroke.
  useEffect(() => setMarked(best), [best, query]);
  const choose = (choice: Choice): void => {
    remember(choice.id);
    if (choice.group === 'term') return choice.run();
    noteQuestion(query, () => navigate({ dialog: 'palette' }));
    onClose();
    // Wait until the dialog has restored focus, because the action may move it elsewhere.
    setTimeout(choice.run);
  };
  return (
    <Dialog.Root open onOpenChange={(open) => open || onDismiss()}>
      <Dialog.Portal>
        <Dialog.Overlay className="dialog__veil" />
        <Dialog.Content
          className="card card--floating palette"
          aria-describedby={undefined}
          onOpenAutoFocus={() => setQuery(takeQuestion() + takeLetters().replaceAll('\n', ''))}
        >
          <Dialog.Title className="visually-hidden">{tShell('palette')}</Dialog.Title>
          <Command label={tShell('palette')} shouldFilter={false} loop value={marked} onValueChange={setMarked}>
            <div className="palette__field">
              <Icon name="search" />
              <Command.Input
                value={query}
                onValueChange={setQuery}
                placeholder={tSearch('placeholder')}
                aria-label={tSearch('placeholder')}
              />
              <kbd>Esc</kbd>
            </div>
            {query === '' && <Examples onAsk={setQuery} />}
            <NoAnswer query={query.trim()} results={sections} answers={answers} />
            <Command.List label={t('results')} className="palette__list">
              {sections.map((section) => (
                <Command.Group key={section.id} heading={section.title}>
                  {section.choices.map((choice) => (
                    <Command.Item
                      key={choice.id}
                      value={valueOf(section, choice)}
                      onSelect={() => choose(choice)}
                      className="palette__line"
                    >
                      <ChoiceText choice={choice} />
                    </Command.Item>
                  ))}
                </Command.Group>
              ))}
            </Command.List>
          </Command>
          <AboveDialogs />
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}

/** Shows that the field takes questions. A click leaves the focus there. */
function Examples({ onAsk }: { readonly onAsk: (question: string) => void }) {
  const { t } = useTexts('search');
  return (
    <p className="palette__examples" onMouseDown={(event) => event.preventDefault()}>
      {[t('examples.why'), t('examples.difference')].map((question) => (
        <button key={question} type="button" className="link" tabIndex={-1} onClick={() => onAsk(question)}>
          {question}
        </button>
      ))}
    </p>
  );
}

const valueOf = (section: Section, choice: Choice): string => `${section.id} ${choice.id}`;

/** Uses a snapshot from when the palette opened, so that results don't move while the user reads them. */
function useSections(
  actions: PageActions,
  query: string,
  answers: readonly Choice[],
  onTerm: (word: string) => void,
): readonly Section[] {
  const { t } = useTexts('palette');
  const { t: tSearch } = useTexts('search');
  const language = useLanguage();
  const other = language === 'ko' ? 'en' : 'ko';
  // Asking starts the download. Until it's done, the synonyms cover the other language.
  const hasOther = Boolean(messagesOf('search', other) && messagesOf('palette', other));
  const all = useMemo(() => {
    const choicesIn = (wanted: Language): Choice[] => generalChoices(wanted, actions, onTerm);
    const selected = selectedChoices(translate('stage', language));
    const others = withTranslations(choicesIn(language), hasOther ? choicesIn(other) : []);
    const every = [...(selected?.choices ?? []), ...answers, ...others, ...thingChoices(), ...faultChoices()];
    return { selected, others, every, find: createFinder(every) };
  }, [language, other, hasOther, answers, actions, onTerm]);
  const problems = useProblemChoices(query, language);
  return useMemo(() => {
    if (query !== '') {
      const found = [{ id: 'problem' as const, choices: problems }, ...all.find(query)];
      return some(...found.map((results) => ({ ...results, title: tSearch(`groups.${results.id}`) })));
    }
    const byId = new Map(all.every.map((choice) => [choice.id, choice]));
    return some(
      {
        id: 'recent',
        title: t('recent'),
        choices: store()
          .settings.getState()
          .recentChoices.flatMap((id) => byId.get(id) ?? []),
      },
      { id: 'selected', title: all.selected?.name ?? '', choices: all.selected?.choices ?? [] },
      {
        id: 'actions',
        title: t('actionsTitle'),
        choices: all.others.filter(({ group }) => group === 'action' || group === 'build'),
      },
    );
  }, [all, problems, query, t, tSearch]);
}

const some = (...sections: readonly Section[]): readonly Section[] =>
  sections.filter(({ choices }) => choices.length > 0);

function remember(id: string): void {
  const { recentChoices, change } = store().settings.getState();
  change({ recentChoices: [id, ...recentChoices.filter((other) => other !== id)].slice(0, RECENT) });
}
