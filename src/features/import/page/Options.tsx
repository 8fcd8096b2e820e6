import { IMPORT_LIMITS, type ImportSummary } from '../logic/types.ts';
import { MAX_STARTUP_SECONDS } from '../../../protocol/behaviors/stand-in.ts';
import { useTexts } from '../../../app/i18n/index.ts';
import { Check } from '../../../app/ui/Check.tsx';
import { Field } from '../../../app/ui/Field.tsx';
import { type Choices, fieldsOf, invalidFields, type ShapeName, SHAPES, type TextField } from './choices.ts';

interface OptionsProps {
  readonly summary: ImportSummary;
  readonly choices: Choices;
  readonly isApp?: boolean;
  readonly onChange: (changes: Partial<Choices>) => void;
}

/** The kustomization, the cluster's shape and the stand-ins. */
export function Options({ summary, choices, isApp, onChange }: OptionsProps) {
  const { t } = useTexts('importing');
  const { kustomizations, images, app } = summary;
  const areAllStandIns = choices.standIns ?? true;
  const hasStartup = areAllStandIns || Boolean(app?.standIns.length) || invalidFields(choices).includes('startup');
  const field = (name: TextField, unit?: string) => {
    const max = name === 'startup' ? MAX_STARTUP_SECONDS : IMPORT_LIMITS.nodes;
    return (
      <Field
        label={t(`fields.${name}`)}
        value={choices[name]}
        unit={unit}
        problem={invalidFields(choices).includes(name) ? t(`invalid.${name}`, { max }) : undefined}
        onChange={(text) => onChange({ [name]: text })}
      />
    );
  };
  return (
    <div className="import__options">
      {kustomizations.length > 1 && (
        <label className="field">
          <span className="field__label">{t('fields.kustomization')}</span>
          <select value={choices.kustomization} onChange={({ target }) => onChange({ kustomization: target.value })}>
            {kustomizations.map((folder) => (
              <option key={folder}>{folder}</option>
            ))}
          </select>
        </label>
      )}
      {summary.otherFiles && (
        <Check
          label={t('fields.otherFiles')}
          checked={choices.otherFiles === true}
          onChange={(otherFiles) => onChange({ otherFiles })}
        />
      )}
      <Shape summary={summary} choices={choices} onChange={onChange} />
      {choices.shape === 'custom' && (
        <div className="import__shape">
          {field('nodes', '')}
          {field('zones', '')}
          {field('cpu')}
          {field('memory')}
        </div>
      )}
      {images.length > 0 && (
        <div className="import__stand-ins">
          <div>
            <Check label={t('standIns')} checked={areAllStandIns} onChange={(standIns) => onChange({ standIns })} />
            <p className="import__note">{t(areAllStandIns ? 'standInsOn' : isApp ? 'app.note' : 'standInsOff')}</p>
          </div>
          {hasStartup && field('startup', t('seconds'))}
        </div>
      )}
    </div>
  );
}

function Shape({ summary: { cluster }, choices, onChange }: OptionsProps) {
  const { t } = useTexts('importing');
  const size = ({ nodes, zones }: { readonly nodes: number; readonly zones: number }): string =>
    zones === 0
      ? t('nodes', { count: nodes })
      : t('size', { nodes: t('nodes', { count: nodes }), zones: t('zones', { count: zones }) });
  const choose = (shape: Choices['shape']): void =>
    onChange({ shape, ...(shape === 'default' || shape === 'custom' ? {} : fieldsOf(SHAPES[shape])) });
  return (
    <label className="field">
      <span className="field__label">{t('fields.cluster')}</span>
      <select
        value={choices.shape === 'default' && !cluster ? 'small' : choices.shape}
        onChange={({ target }) => choose(target.value as Choices['shape'])}
      >
        {cluster && <option value="default">{t('ownShape', { size: size(cluster) })}</option>}
        {(Object.keys(SHAPES) as ShapeName[]).map((name) => (
          <option key={name} value={name}>
            {t('shape', { size: size(SHAPES[name]), cpu: SHAPES[name].cpu, memory: SHAPES[name].memory })}
          </option>
        ))}
        <option value="custom">{t('customShape')}</option>
      </select>
    </label>
  );
}
