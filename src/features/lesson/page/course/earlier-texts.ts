/** In the order of their names, so that the revisions of a lesson are next to each other and compress well. */
export const texts = import.meta.glob<string>('./*.txt', {
  base: '../../../../../lessons/earlier',
  query: '?raw',
  import: 'default',
  eager: true,
});
