import { Popover } from 'radix-ui';
import { type RefObject, useMemo } from 'react';
import { formatSpan, formatVirtual, useTexts } from '../../i18n/index.ts';
import { useAppStore, viewUs } from '../../state/index.ts';
import { Button, Icon, IconButton } from '../../ui/index.ts';
import type { Mark } from './request-outcomes.ts';
import { podAt, sentencesOf, toldOf } from './request-story.ts';
import { sumText } from './response-times.ts';
import './request-card.css';

interface RequestCardProps {
  readonly mark: Mark;
  readonly toUs: number;
  readonly anchor: RefObject<HTMLElement | null>;
  /** The bar's position on the strip, from 0 to 1. */
  readonly at: number;
  readonly onClose: () => void;
}

const clock = (us: number): string => formatVirtual(us).slice(0, -4);

/** A popover over a bar that explains one request: where it entered, which pod was chosen, and how it ended. */
export function RequestCard({ mark, toUs, anchor, at, onClose }: RequestCardProps) {
  const { t } = useTexts('stage');
  const place = useMemo(
    () => ({ current: { getBoundingClientRect: () => markRect(anchor.current, at) } }),
    [anchor, at],
  );
  const { answered, failed } = mark;
  return (
    <Popover.Root open onOpenChange={(open) => !open && onClose()}>
      <Popover.Anchor virtualRef={place} />
      <Popover.Portal container={document.querySelector('main')}>
        <Popover.Content
          className="card card--floating request-card"
          side="top"
          sideOffset={8}
          collisionPadding={8}
          aria-label={t('request.title')}
          // Keep the focus on the strip, so that its arrow keys still work.
          onOpenAutoFocus={(event) => event.preventDefault()}
          onInteractOutside={(event) => anchor.current?.contains(event.target as Element) && event.preventDefault()}
        >
          <p className="request-card__when">
            <span>
              {clock(mark.fromUs)} – {clock(toUs)}
            </span>
            <IconButton label={t('request.close')} onClick={onClose}>
              <Icon name="close" />
            </IconButton>
          </p>
          <p>
            <b>{answered + failed === 0 ? t('traffic.noRequests') : sumText(mark.tallies)}</b>
          </p>
          <OneRequest mark={mark} onClose={onClose} />
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  );
}

const empty = { machine: '', pod: '', node: '', ip: '', status: 0 };

function OneRequest({ mark, onClose }: Pick<RequestCardProps, 'mark' | 'onClose'>) {
  const { t } = useTexts('stage');
  const store = useAppStore();
  const tally = toldOf(mark.tallies);
  const request = tally?.example;
  const sentences = useMemo(() => {
    if (!request) return [];
    const { ip, askedUs } = request;
    return sentencesOf(request, ip ? podAt(store.world, ip, askedUs, viewUs(store.playback.getState())) : undefined);
  }, [store, request]);
  if (!request || store.world.isConcealed) return null;
  const { span, askedUs, request: number } = request;
  return (
    <>
      <p>
        {t('request.asked', { time: clock(askedUs), service: tally.service.replace(/^default\//, '') })}{' '}
        {sentences
          .map(([key, { tookUs = 0, ...blanks }]) =>
            t(`request.${key}`, { ...empty, ...blanks, time: formatSpan(tookUs) }),
          )
          .join(' ')}
      </p>
      {span > 0 && (
        <Button
          onClick={() => {
            onClose();
            if (number === undefined) store.follow(span);
            else store.storyPlayer.begin({ id: 'request', about: `packet/${number}` });
          }}
        >
          {t('request.follow')}
        </Button>
      )}
    </>
  );
}

/** Anchors the popover at the bar, above the users' status text. */
function markRect(strip: HTMLElement | null, at: number): DOMRect {
  const { left, width, bottom } = strip?.getBoundingClientRect() ?? new DOMRect();
  const top = strip?.closest('.users')?.getBoundingClientRect().top ?? bottom;
  return new DOMRect(left + at * width, top, 0, bottom - top);
}
