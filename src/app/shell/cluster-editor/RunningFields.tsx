import type { RunningWorkload } from '../../../protocol/index.ts';
import { useTexts } from '../../i18n/index.ts';
import { Button, Icon, IconButton } from '../../ui/index.ts';
import { Field, numberFrom } from '../../ui/Field.tsx';
import { shown } from './scenario-draft.ts';
import type { Scenario } from './useScenario.ts';

/** Fields for the workloads that are already running when the session starts. */
export function RunningFields({ scenario }: { readonly scenario: Scenario }) {
  const { t } = useTexts('topology');
  const { running } = (scenario.value ?? {}) as { readonly running?: unknown };
  const workloads = (Array.isArray(running) ? running : []) as readonly Partial<RunningWorkload>[];
  const add = (): void =>
    scenario.set(
      ['running'],
      [
        ...workloads,
        { name: workloads.length === 0 ? 'web' : `web-${workloads.length + 1}`, replicas: 10, image: 'nginx:1.27' },
      ],
    );
  return (
    <section className="build__part" aria-label={t('running')}>
      <h3 className="build__title">{t('running')}</h3>
      {workloads.map((workload, index) => {
        const at = `running[${index}]`;
        const set = (name: keyof RunningWorkload, value: unknown): void =>
          scenario.set(['running', index, name], value);
        const field = (name: keyof RunningWorkload, label: string, usual?: string) => ({
          label,
          usual,
          value: shown(workload?.[name]),
          problem: scenario.problemAt(`${at}.${name}`),
          onChange: (text: string) => set(name, text || undefined),
        });
        return (
          <fieldset key={index} className="card group">
            <legend className="visually-hidden">{t('workload', { name: shown(workload?.name) })}</legend>
            <div className="group__fields">
              <Field {...field('name', t('groupName'))} mono wide />
              <Field
                {...field('replicas', t('replicas'))}
                unit=""
                onChange={(text) => set('replicas', numberFrom(text))}
              />
              <Field {...field('cpu', t('cpu'), '–')} />
              <Field {...field('memory', t('memory'), '–')} />
              <Field {...field('namespace', t('namespace'), 'default')} mono />
              <Field {...field('image', t('image'))} mono wide />
            </div>
            <IconButton
              label={t('removeWorkload')}
              className="group__remove"
              onClick={() => scenario.set(['running', index], undefined)}
            >
              <Icon name="trash" />
            </IconButton>
          </fieldset>
        );
      })}
      <Button look="quiet" onClick={add}>
        <Icon name="plus" />
        {t('addWorkload')}
      </Button>
    </section>
  );
}
