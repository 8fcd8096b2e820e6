/** Runs in the page: who draws the messages that are seen, and how many pixels are painted. */
export function messageCanvas(): { readonly by: 'page' | 'worker'; readonly ink: number } {
  const all = [...document.querySelectorAll<HTMLCanvasElement>('canvas.tokens')];
  const [seen, ...others] = all.filter((canvas) => canvas.offsetWidth > 0);
  if (others.length > 0) throw new Error('the messages are seen twice');
  const pen = new OffscreenCanvas(seen.width, seen.height).getContext('2d')!;
  pen.drawImage(seen, 0, 0);
  const { data } = pen.getImageData(0, 0, seen.width, seen.height);
  let ink = 0;
  for (let alpha = 3; alpha < data.length; alpha += 4) ink += Number(data[alpha] > 60);
  return { by: seen === all[0] ? 'page' : 'worker', ink };
}
