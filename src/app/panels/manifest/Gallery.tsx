import { useEffect, useState } from 'react';
import { useLanguage, useTexts } from '../../i18n/index.ts';
import type { panels } from '../../i18n/en/panels.ts';
import { store } from '../../state/index.ts';
import { Select } from '../../ui/index.ts';
import { HOME } from '../../state/commands/home.ts';
import { examples } from './examples.ts';
import { inLanguage } from './in-language.ts';

type ExampleId = keyof typeof panels.manifest.example;

interface Sample {
  readonly id: string;
  readonly text: string;
}

/** Lists starter manifests: the terminal's examples in order, then the files that the user wrote there. */
export function Gallery({ text, onPick }: { readonly text: string; readonly onPick: (text: string) => void }) {
  const { t } = useTexts('panels');
  const samples = useSamples();
  const label = (id: string): string => {
    const known = /^examples\/(.+)\.yaml$/.exec(id)?.[1];
    return known === undefined
      ? id === 'deployment'
        ? t('manifest.example.introduction')
        : `~/${id}`
      : t(`manifest.example.${known as ExampleId}`);
  };
  return (
    <Select
      label={t('manifest.examples')}
      placeholder={t('manifest.examples')}
      value={samples.find((sample) => sample.text === text)?.id ?? ''}
      onChange={(id) => onPick(samples.find((sample) => sample.id === id)!.text)}
      options={samples.map(({ id }) => ({ value: id, label: label(id) }))}
    />
  );
}

function useSamples(): readonly Sample[] {
  const language = useLanguage();
  const [files, setFiles] = useState<readonly Sample[]>([]);
  useEffect(() => {
    let here = true;
    store()
      .session.ask({ about: 'files' })
      .then(
        (answer) =>
          here &&
          setFiles(
            answer.files
              .filter(({ path }) => path.startsWith(`${HOME}/`) && /\.(ya?ml|json)$/.test(path))
              .map(({ path, text }) => ({ id: path.slice(HOME.length + 1), text })),
          ),
      )
      .catch(() => undefined);
    return () => void (here = false);
  }, []);
  return [
    { id: 'deployment', text: examples.deployment },
    ...files.map(({ id, text }) => ({ id, text: id.startsWith('examples/') ? inLanguage(text, language) : text })),
  ];
}
