import { render, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { useState } from 'react';
import { expect, test, vi } from 'vitest';
import { DocumentView } from './DocumentView.tsx';
import { paragraphs, type GuideDocument, type GuideStep } from './model.ts';

const choices = [
  { id: 'a', text: 'Yes' },
  { id: 'b', text: 'No' },
];

/** A source with a reading step, a question and a task. */
function Example({ source = 'lesson', onRun = () => {} }: { source?: GuideDocument['source']; onRun?: () => void }) {
  const [at, setAt] = useState(0);
  const [answer, setAnswer] = useState<string>();
  const result = answer === undefined ? {} : { answer, correct: 'b', explanation: 'It has no IP.' };
  const steps: GuideStep[] = [
    { id: 'read', title: 'First', blocks: paragraphs('Set `replicas` **now**.') },
    {
      id: 'ask',
      title: 'Second',
      blocks: [{ kind: 'question', label: 'Question', choices, onAnswer: setAnswer, ...result }],
    },
    { id: 'do', title: 'Third', blocks: [{ kind: 'command', line: 'kubectl get pods', run: onRun, focus: true }] },
  ];
  const document: GuideDocument = {
    source,
    label: 'Example',
    eyebrow: 'An example',
    step: steps[at]!,
    back: { label: 'Back', run: at > 0 ? () => setAt(at - 1) : undefined },
    next: { label: 'Next', run: at < 2 ? () => setAt(at + 1) : undefined },
  };
  return <DocumentView document={document} />;
}

const button = (name: string) => screen.getByRole('button', { name });

test('the focus moves to the next thing to do, so Enter and the arrow keys are enough', async () => {
  const onRun = vi.fn();
  render(<Example onRun={onRun} />);
  expect(button('Next')).toHaveFocus();
  await userEvent.keyboard('{Enter}');
  expect(screen.getByRole('radio', { name: 'Yes' })).toHaveFocus();
  expect(button('Check')).toHaveAttribute('aria-disabled', 'true');
  await userEvent.keyboard('{ArrowDown}{Enter}');
  expect(screen.getByText('Correct').closest('[aria-live]')).toHaveTextContent('It has no IP.');
  expect(button('Next')).toHaveFocus();
  await userEvent.keyboard('{Enter}');
  expect(button('Run')).toHaveFocus();
  await userEvent.keyboard('{Enter}');
  expect(onRun).toHaveBeenCalledOnce();
});

test('a wrong answer is announced, and both choices are marked without relying on color', async () => {
  render(<Example />);
  await userEvent.click(button('Next'));
  const announcer = screen.getByRole('group', { name: 'Question' }).querySelector('[aria-live]');
  await userEvent.click(screen.getByRole('radio', { name: 'Yes' }));
  await userEvent.click(button('Check'));
  expect(announcer).toHaveTextContent('Incorrect');
  expect(screen.getByRole('radio', { name: /^Yes ?Incorrect$/ })).toBeChecked();
  expect(screen.getByRole('radio', { name: /^No ?Correct$/ })).toBeDisabled();
});

test('only one step is shown, and Back keeps the focus so that it can be repeated', async () => {
  render(<Example />);
  await userEvent.keyboard('{PageDown}');
  expect(screen.getByRole('heading')).toHaveTextContent('Second');
  expect(screen.queryByText('First')).toBeNull();
  await userEvent.click(button('Back'));
  expect(screen.getByText('replicas').tagName).toBe('CODE');
  expect(screen.getByRole('heading')).toHaveTextContent('First');
  expect(button('Back')).toHaveFocus();
});

test('a new step takes the focus from the stage, but not from someone who is typing', async () => {
  const view = (id: string) => (
    <>
      <textarea aria-label="Terminal" />
      <div id="stage">
        <button>node-2</button>
      </div>
      <DocumentView
        document={{
          source: 'lesson',
          label: 'Lesson',
          eyebrow: '',
          step: { id, title: id, blocks: [] },
          next: { label: 'Next' },
        }}
      />
    </>
  );
  const { rerender } = render(view('one'));
  await userEvent.click(screen.getByRole('textbox'));
  rerender(view('two'));
  expect(screen.getByRole('textbox')).toHaveFocus();
  await userEvent.click(button('node-2'));
  rerender(view('three'));
  expect(button('Next')).toHaveFocus();
});

test('slides leave the focus alone and follow a clicker', async () => {
  render(
    <>
      <div id="stage">
        <button>node-2</button>
      </div>
      <Example source="slides" />
    </>,
  );
  await userEvent.click(button('node-2'));
  await userEvent.keyboard('{PageDown}{PageUp}{ArrowRight}');
  expect(screen.getByRole('heading')).toHaveTextContent('Second');
  expect(button('node-2')).toHaveFocus();
});

test('a click counts even if a block appears above its button before the mouse is released', async () => {
  const run = vi.fn();
  const view = (...late: GuideStep['blocks']) => {
    const step: GuideStep = {
      id: 'task',
      title: 'Scale',
      blocks: [...late, { kind: 'actions', actions: [{ label: 'Hint', run }] }],
    };
    return <DocumentView document={{ source: 'lesson', label: 'Example', eyebrow: 'An example', step }} />;
  };
  const user = userEvent.setup();
  const { rerender } = render(view());
  await user.pointer({ keys: '[MouseLeft>]', target: button('Hint') });
  rerender(view({ kind: 'figure', content: null }));
  await user.pointer({ keys: '[/MouseLeft]', target: button('Hint') });
  expect(run).toHaveBeenCalledOnce();
  expect(button('Hint')).toHaveFocus();
});
