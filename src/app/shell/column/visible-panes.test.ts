import { expect, test } from 'vitest';
import { visiblePanes, type PaneFacts } from './visible-panes.ts';

const usual: PaneFacts = {
  open: ['inspector', 'drawer', 'guide'],
  guide: 'status',
  isLearnOpen: false,
  maximized: null,
  room: 'two',
  isCollapsed: false,
};

test.each<[string, Partial<PaneFacts>, string]>([
  ['a docked drawer takes no room in the column', { room: 'docked', guide: 'lesson' }, 'guide inspector drawer'],
  [
    'a docked drawer outlasts a collapsed column',
    { room: 'docked', isCollapsed: true, open: ['drawer', 'guide'] },
    'drawer',
  ],
  ['a maximized docked drawer leaves the column alone', { room: 'docked', maximized: 'drawer' }, 'inspector drawer'],
  ['the inspector takes the whole column', { room: 'docked', open: ['inspector', 'rail', 'guide'] }, 'inspector'],
  ['so does Build or Break', { room: 'docked', open: ['rail', 'inspector', 'guide'] }, 'rail'],
  ['a story stays above the inspector', { guide: 'story', open: ['inspector', 'guide'] }, 'guide inspector'],
  ['so does an activity', { guide: 'activity', open: ['inspector', 'guide'] }, 'guide inspector'],
  [
    'a slide’s editor keeps the inspector',
    { guide: 'activity', open: ['inspector', 'rail', 'guide'] },
    'rail inspector',
  ],
  ['one panel opens below the guide', { open: ['drawer', 'guide'] }, 'guide drawer'],
  ['two panels replace the status', {}, 'inspector drawer'],
  ['a lesson stays, above the newest panel', { guide: 'lesson' }, 'guide inspector'],
  ['Learn fills the page', { guide: 'lesson', open: ['rail', 'drawer', 'guide'], isLearnOpen: true }, 'rail'],
  ['a maximized pane is alone', { guide: 'lesson', maximized: 'drawer' }, 'drawer'],
  ['a maximized pane that was closed is ignored', { open: ['guide'], maximized: 'drawer' }, 'guide'],
  ['a phone shows the newest pane', { room: 'phone', guide: 'lesson' }, 'inspector'],
  [
    'a phone shows a lesson with its terminal',
    { room: 'phone', guide: 'lesson', open: ['drawer', 'guide'] },
    'guide drawer',
  ],
  ['a short window shows one pane', { room: 'one', guide: 'lesson', open: ['drawer', 'guide'] }, 'drawer'],
  ['a collapsed column shows nothing', { isCollapsed: true, open: ['drawer', 'guide'] }, ''],
  ['the inspector floats while the column is collapsed', { isCollapsed: true }, 'inspector'],
])('%s', (_, facts, expected) => {
  expect(visiblePanes({ ...usual, ...facts }).join(' ')).toBe(expected);
});
