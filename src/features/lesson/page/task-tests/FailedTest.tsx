import { Text } from '../../../../app/guide/document/Text.tsx';
import { useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import type { Inline } from '../../../../protocol/text/rich-text.ts';
import type { TestFailure } from '../../logic/task-tests/result.ts';
import type { LoadedLesson } from '../course/load.ts';
import { FilledText } from '../guide/text.ts';
import { explain, type Explanation } from './explain.ts';
import { messageOf } from './sentence.ts';
import './failed-test.css';

interface TestFailureProps {
  readonly lesson: LoadedLesson;
  /** The index of the step, and the position of the test in it. */
  readonly at: number;
  readonly index: number;
  readonly failure: TestFailure;
}

/** Why one of a step's tests failed. */
export function TestFailureView({ lesson, at, index, failure }: TestFailureProps) {
  const language = useLanguage();
  const text = new FilledText(lesson, at, language, failure.values);
  const message = text.step.tests[index]!.otherwise[failure.at];
  const step = lesson.steps[at]!.tests[index]!.steps[failure.at]!;
  return <FailureView otherwise={message && text.inline(message)} explanation={explain(failure, step, language)} />;
}

interface FailureProps {
  readonly otherwise: Inline | undefined;
  readonly explanation: Explanation;
}

/** A failure in plain sentences. Commands, patterns and exit codes are under Details. */
export function FailureView({ otherwise, explanation }: FailureProps) {
  const { t } = useTexts('taskTests');
  const { sentence, subject, isCommand, expected, found } = explanation;
  return (
    <div className="card--well tone--bad failed-test" data-sentence={sentence.role} data-reveal>
      <p role="status">
        <Text text={messageOf(otherwise, sentence)} />
      </p>
      <details>
        <summary>{t('details')}</summary>
        <dl>
          <dt>{t(isCommand ? 'command' : 'query')}</dt>
          <dd>
            <code>{subject}</code>
          </dd>
          <dt>{t('expected')}</dt>
          <dd>
            <Text text={expected} />
          </dd>
          <dt>{t('found')}</dt>
          <dd>
            <Text text={found} />
          </dd>
        </dl>
      </details>
    </div>
  );
}
