import { viewNames, type ViewName } from '../../protocol/teaching/views.ts';
import { useTexts } from '../i18n/index.ts';
import { Select } from '../ui/index.ts';

interface ViewSelectProps {
  readonly value: ViewName;
  readonly onChange: (name: ViewName) => void;
}

/** Chooses any view of the stage, including the closer looks. */
export function ViewSelect({ value, onChange }: ViewSelectProps) {
  const { t } = useTexts('views');
  const options = viewNames.map((name) => ({ value: name, label: t(`figure.${name}`) }));
  return <Select label={t('tabs')} value={value} options={options} onChange={(name) => onChange(name as ViewName)} />;
}
