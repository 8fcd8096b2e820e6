import { useLanguage, useTexts } from '../../i18n/index.ts';
import { componentOf, wordsOf } from '../../kit/components/index.ts';
import { useOutage } from '../../kit/failures/useOutage.ts';
import { textWidth } from '../../kit/look/text-width.ts';
import { ComponentFailureStatus } from '../failures/ComponentFailureStatus.tsx';
import { placeOf } from '../layout/route.ts';
import { Card, ROOMY, sidesOf } from './Card.tsx';
import type { ComponentCardProps } from './ComponentCard.tsx';

/** A component on a machine without power, which its header reports. A lost leader counts down to the takeover. */
export function OffCard({ actor, ...shape }: ComponentCardProps) {
  const component = componentOf(placeOf(actor).component)!;
  const { short = component.id } = wordsOf(component, useLanguage());
  const title = textWidth(component.id) <= shape.width - sidesOf(shape.height) ? component.id : short;
  const [outage, { t }] = [useOutage(actor), useTexts('stage')];
  const hasData = component.id === 'etcd' && shape.height >= ROOMY && shape.width >= 150;
  return (
    <Card
      subject={actor}
      title={title}
      state="stopped"
      explainsState
      className="component--absent component--long-name"
      {...shape}
    >
      {outage?.next === 'lease' && shape.height >= ROOMY && <ComponentFailureStatus outage={outage} />}
      {hasData && <p className="component__line">{t('machine.keepsData')}</p>}
    </Card>
  );
}
