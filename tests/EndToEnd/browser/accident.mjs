// Kills a process of a running cluster, waits until it is back, and takes the manual's picture of the page.
// Prints the picture and its words as one line of JSON. Arguments: the browser's program, and the page's address.
import { chromium } from 'playwright-core';

const [program, address] = process.argv.slice(2);
const browser = await chromium.launch({
  executablePath: program,
  args: ['--headless', '--no-sandbox', '--disable-gpu', '--disable-quic', '--disable-background-networking', '--disable-component-update'],
});
const page = await browser.newPage({ viewport: { width: 1280, height: 900 } });
page.setDefaultTimeout(600_000);

function untilTime(least) {
  return page.waitForFunction(wanted => {
    const tile = [...document.querySelectorAll('#tiles div')].find(each => each.querySelector('dt').textContent === 'time');
    return Number(tile?.querySelector('dd').textContent.replaceAll(',', '')) >= wanted;
  }, least);
}

await page.goto(address);
await untilTime(60);
const victim = await page.locator('#processes tr').last().locator('td, th').nth(1).textContent();
process.kill(Number(victim), 'SIGKILL');
await page.waitForFunction(() => document.querySelector('#nodes tr.gone') !== null);
// all that the page says during the absence: its state with its words, and the states of the killed nodes
const said = await page.evaluate(async () => {
  const all = new Set();
  for (let gone; (gone = [...document.querySelectorAll('#nodes tr.gone')]).length > 0; await new Promise(go => setTimeout(go, 100)))
    all.add(`${document.querySelector('.state').textContent} | ${gone.map(row => row.cells[1].textContent).join(', ')}`);
  return [...all];
});
await untilTime(200);

const panels = await page.locator('.two').boundingBox();
const picture = await page.screenshot({ fullPage: true, clip: { x: 0, y: 0, width: 1280, height: panels.y + panels.height + 16 } });
const labels = await page.locator('h1, #orders button, #tiles dt, .two h2').allTextContents();
const bands = await page.locator('#charts .away title').allTextContents();
const stages = await page.locator('#charts .stage').count();
const plot = await page.locator('#charts svg[role=img]').first().getAttribute('aria-label');
await browser.close();
console.log(JSON.stringify({ picture: picture.toString('base64'), labels, bands, stages, plot, said }));
