// One browser for many checks. Each line of standard input is a command for a named tab, and is answered with a line of JSON: what that
// tab shows. Arguments: the browser's program, and a folder for screenshots or nothing.
import { createInterface } from 'node:readline';
import { chromium } from 'playwright-core';

const [program, pictures] = process.argv.slice(2);
const browser = await chromium.launch({
  executablePath: program,
  args: ['--headless', '--no-sandbox', '--disable-gpu', '--disable-quic', '--disable-background-networking', '--disable-component-update'],
});
const context = await browser.newContext();
context.setDefaultTimeout(600_000);
const tabs = new Map();

function look() {
  const all = selector => [...document.querySelectorAll(selector)].filter(element => element.checkVisibility());
  const text = selector => all(selector).map(element => element.textContent).join('\n');
  const sign = document.querySelector('#state, .outcome svg');
  const [red, green] = sign ? getComputedStyle(sign).color.match(/\d+/g).map(Number) : [];
  const scaleOf = element => element.getScreenCTM?.().a ?? 1;
  const legend = all('.graph .legend li, .graph text:not(.id, .place)');
  return {
    title: text('h1'),
    state: text('#state'),
    words: text('#words, .outcome'),
    isGreen: green > red,
    tiles: Object.fromEntries(all('.tiles > div').map(tile => [...tile.children].slice(0, 2).map(part => part.textContent))),
    corners: Math.max(0, ...all('#charts div .curve').map(curve => curve.getAttribute('d').split('L').length)),
    peers: all('#peers tr').length,
    crossedOut: all('#nodes tr.gone').length,
    events: text('#log li'),
    links: all('a[href]').map(link => link.getAttribute('href')),
    ticks: all('#counts ~ figure .tick').map(tick => tick.textContent),
    cutOff: Math.max(...all('html, .scroll:has(> .swept)').map(box => box.scrollWidth - box.clientWidth)),
    legendSize: legend.length && Math.min(...legend.map(entry => parseFloat(getComputedStyle(entry).fontSize) * scaleOf(entry))),
  };
}

for await (const line of createInterface({ input: process.stdin })) {
  const { tab, command, argument } = JSON.parse(line);
  if (!tabs.has(tab)) tabs.set(tab, await context.newPage());
  const page = tabs.get(tab);
  const commands = {
    open: () => page.goto(argument),
    click: () => page.locator(argument).click(),
    resize: () => page.setViewportSize({ width: Number(argument), height: 900 }),
    picture: () => pictures && page.screenshot({ path: `${pictures}/${argument}.png`, fullPage: true }),
    glance: () => page.waitForTimeout(250),
  };
  await commands[command]();
  await page.waitForLoadState();
  const errors = (await page.pageErrors()).map(error => error.message);
  console.log(JSON.stringify({ errors, ...await page.evaluate(look) }));
}
await browser.close();
