// Lets the page's script draw three given curves, and prints their ticks and corners as one line of JSON.
// Arguments: the browser's program, and the folder of the page's files.
import { readFileSync } from 'node:fs';
import { chromium } from 'playwright-core';

const [program, folder] = process.argv.slice(2);
const browser = await chromium.launch({
  executablePath: program,
  args: ['--headless', '--no-sandbox', '--disable-gpu', '--disable-quic', '--disable-background-networking', '--disable-component-update'],
});
const page = await browser.newPage();
await page.setContent(readFileSync(`${folder}/index.html`, 'utf8'));
await page.addScriptTag({ content: 'window.EventSource = EventTarget;' });
await page.addScriptTag({ path: `${folder}/app.js` });

const seen = await page.evaluate(() => {
  const present = { tiles: [], absences: [{ words: 'b went', fromSeconds: 1001, toSeconds: 1003 }] };
  const columns = ['seconds', 'loss', 'accuracy', 'regret'], points = [[1000, 0.20989, 0.975, 0], [1006, 0.20987, 0.975, 4]];
  const charts = columns.slice(1).map(column => ({ title: column, across: 'seconds', series: [{ column, name: column, style: 'error' }] }));
  Object.assign(world, { present, columns, points, charts });
  chart();
  const [loss, accuracy, regret] = document.querySelectorAll('#charts div svg');
  const ticks = (svg, anchor) => [...svg.querySelectorAll(`.tick[text-anchor=${anchor}]`)].map(tick => tick.textContent);
  const heights = regret.querySelector('.curve').getAttribute('d').split('L').map(corner => Number(corner.split(' ')[1]));
  const shares = heights.map(height => (height - heights[0]) / (heights.at(-1) - heights[0]));
  return { loss: ticks(loss, 'end'), seconds: ticks(loss, 'middle'), accuracy: ticks(accuracy, 'end'), shares };
});
await browser.close();
console.log(JSON.stringify(seen));
