import type { CSSProperties } from 'react';
import { useStore } from 'zustand';
import { wordsOf } from '../../kit/components/index.ts';
import { messageKinds, MessageShape } from '../../kit/components/message-symbols.tsx';
import { useIntroduced } from '../../kit/components/use-introduced.ts';
import { useLanguage, useTexts } from '../../i18n/index.ts';
import { store } from '../../state/index.ts';
import { Glyph, Icon, IconButton, type Tone } from '../../ui/index.ts';
import './stage-key.css';

const tones: readonly Tone[] = ['ok', 'wait', 'bad', 'lost', 'done'];

/** The legend for the stage's components and symbols, shown while nothing is selected. */
export function StageKey({ onClose }: { readonly onClose: () => void }) {
  const { t } = useTexts('panels');
  const language = useLanguage();
  const parts = useIntroduced();
  const { largeCluster } = store();
  useStore(largeCluster.changes);
  return (
    <section className="inspector stage-key" tabIndex={0} aria-label={t('inspector.emptyTitle')}>
      <div className="inspector__head">
        <h2 className="stage-key__title">{t('inspector.emptyTitle')}</h2>
        <IconButton label={t('inspector.close')} onClick={onClose}>
          <Icon name="close" />
        </IconButton>
      </div>
      <p>{t('inspector.emptyText')}</p>
      <dl className="stage-key__parts">
        {parts.map((part) => (
          <div key={part.id}>
            <dt className="mono">{part.id}</dt>
            <dd>{wordsOf(part, language).role}</dd>
          </div>
        ))}
      </dl>
      <h3 className="facts__title">{t('key.pods')}</h3>
      <dl className="stage-key__signs">
        {tones.map((tone) => (
          <Sign
            key={tone}
            sign={
              largeCluster.exists ? (
                <Glyph tone={tone} className={`stage-key__glyph tone--${tone}`} />
              ) : (
                <i className={`stage-key__pod tone--${tone}`} />
              )
            }
            text={t(`key.tones.${tone}`)}
          />
        ))}
        {!largeCluster.exists && (
          <Sign sign={<i className="stage-key__pod stage-key__pod--version" />} text={t('key.stripe')} />
        )}
      </dl>
      {!largeCluster.exists && <Nodes />}
      <Messages />
    </section>
  );
}

/** The legend for message markers: a shape and a color for each kind. */
function Messages() {
  const { t } = useTexts('panels');
  return (
    <>
      <h3 className="facts__title">{t('key.messages')}</h3>
      <dl className="stage-key__signs">
        {messageKinds.map((kind) => (
          <Sign
            key={kind}
            sign={
              <i style={{ '--kind': `var(--message-${kind})` } as CSSProperties}>
                <MessageShape kind={kind} />
              </i>
            }
            text={t(`key.message.${kind}`)}
          />
        ))}
      </dl>
    </>
  );
}

function Nodes() {
  const { t } = useTexts('panels');
  return (
    <>
      <h3 className="facts__title">{t('key.nodes')}</h3>
      <dl className="stage-key__signs">
        <Sign sign={<i className="stage-key__off" />} text={t('key.off')} />
        <Sign sign={<i className="stage-key__dot stage-key__dot--socket" />} text={t('key.socket')} />
        <Sign sign={<i className="stage-key__dot" />} text={t('key.dot')} />
        <Sign sign={<i className="stage-key__ring" />} text={t('key.ring')} />
        <Sign sign={<i className="stage-key__bar" />} text={t('key.bar')} />
      </dl>
    </>
  );
}

function Sign({ sign, text }: { readonly sign: React.ReactNode; readonly text: string }) {
  return (
    <div>
      <dt aria-hidden="true">{sign}</dt>
      <dd>{text}</dd>
    </div>
  );
}
