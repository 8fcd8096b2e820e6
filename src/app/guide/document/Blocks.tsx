import { useTexts } from '../../i18n/index.ts';
import { Button, Glyph, Icon, whenNear } from '../../ui/index.ts';
import { CodeLines } from './CodeLines.tsx';
import type { Action, Block, Question, RichText, AnswerVerdict } from './model.ts';
import { Text } from './Text.tsx';
import { joinContinuedLines } from './continued-lines.ts';

const TONES = { info: 'accent', warn: 'wait', bad: 'bad' } as const;

// `data-focus` marks the next thing to do, and `data-reveal` what to scroll into view. See useFocus and useScroll.

/** Renders every kind of block except questions, which share state with the footer. */
export function BlockView({ block }: { readonly block: Exclude<Block, Question> }) {
  switch (block.kind) {
    case 'paragraph':
    case 'note':
    case 'hint':
      return (
        <p
          className={`guide__${block.kind} ${block.kind === 'hint' ? 'card--well tone--accent' : ''}`}
          data-reveal={block.kind === 'hint' || undefined}
        >
          <Text text={block.text} />
        </p>
      );
    case 'heading':
      return (
        <h3 className="guide__heading">
          <Text text={block.text} />
        </h3>
      );
    case 'feedback':
      return (
        <p className={`card--well tone--${TONES[block.tone]} guide__feedback`} role="status" data-reveal>
          <Text text={block.text} />
        </p>
      );
    case 'list':
      return <List {...block} />;
    case 'table':
      return <Table rows={block.rows} />;
    case 'timeline':
      return <Timeline {...block} />;
    case 'yaml':
      return <Code {...block} />;
    case 'command':
      return <Command {...block} />;
    case 'actions':
      return <div className="guide__actions">{block.actions.map(actionButton)}</div>;
    case 'verdict':
      return <VerdictView {...block} />;
    case 'figure':
      return block.content;
  }
}

/** The second click of a double click on a primary button does nothing. */
const actionButton = ({ label, run, primary, focus, prefetch }: Action) => (
  <Button
    key={label}
    look={primary ? 'primary' : 'plain'}
    disabled={!run}
    data-focus={focus || undefined}
    onClick={({ detail }) => (primary && detail > 1) || run?.()}
    {...(prefetch && whenNear(prefetch))}
  >
    {label}
  </Button>
);

export function VerdictView({ correct, text }: Omit<AnswerVerdict, 'kind'>) {
  const tone = correct ? 'ok' : 'bad';
  return (
    <p className={`guide__verdict tone--${tone}`}>
      <Glyph tone={tone} />
      {text}
    </p>
  );
}

function List({ items, start }: Extract<Block, { kind: 'list' }>) {
  const Tag = start === undefined ? 'ul' : 'ol';
  return (
    <Tag className="guide__list" start={start}>
      {items.map((item, index) => (
        <li key={index}>
          <Text text={item} />
        </li>
      ))}
    </Tag>
  );
}

function Table({ rows: [header = [], ...rows] }: Pick<Extract<Block, { kind: 'table' }>, 'rows'>) {
  const row = (Cell: 'th' | 'td', cells: readonly RichText[], key?: number) => (
    <tr key={key}>
      {cells.map((cell, index) => (
        <Cell key={index}>
          <Text text={cell} />
        </Cell>
      ))}
    </tr>
  );
  return (
    <table className="guide__table">
      <thead>{row('th', header)}</thead>
      <tbody>{rows.map((cells, index) => row('td', cells, index))}</tbody>
    </table>
  );
}

/** The button is at the top, so that it is in view even if a long manifest isn't. */
function Code({ text, action }: Extract<Block, { kind: 'yaml' }>) {
  return (
    <div className="card--well guide__code guide__manifest" data-reveal={action?.focus || undefined}>
      {action && actionButton({ ...action, primary: true })}
      <pre>
        <CodeLines text={text.trimEnd()} />
      </pre>
    </div>
  );
}

function Timeline({ label, entries }: Extract<Block, { kind: 'timeline' }>) {
  return (
    <ol className="guide__timeline" aria-label={label}>
      {entries.map(({ time, text }, index) => (
        <li key={index}>
          <span className="guide__time">{time}</span>
          <span>
            <Text text={text} />
          </span>
        </li>
      ))}
    </ol>
  );
}

/** A longer command, in characters, flows around its button as a manifest does. */
const SHORT_COMMAND = 44;

function Command({ line, run, focus }: Extract<Block, { kind: 'command' }>) {
  const { t } = useTexts('guide');
  const isLong = line.length > SHORT_COMMAND || line.includes('\n');
  return (
    <div
      className={`card--well guide__code guide__command ${isLong ? 'is-long' : ''}`}
      data-reveal={focus || undefined}
    >
      {run && (
        <Button look="primary" aria-description={line} data-focus={focus || undefined} onClick={() => run()}>
          <Icon name="play" size={12} />
          {t('run')}
        </Button>
      )}
      <code>
        <CodeLines text={joinContinuedLines(line)} />
      </code>
    </div>
  );
}
