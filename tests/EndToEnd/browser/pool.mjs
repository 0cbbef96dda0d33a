// Takes the README's picture of the page of a pool, and prints it with its words as one line of JSON.
// Arguments: the browser's program, and the page's address.
import { chromium } from 'playwright-core';

const [program, address] = process.argv.slice(2);
const browser = await chromium.launch({
  executablePath: program,
  args: ['--headless', '--no-sandbox', '--disable-gpu', '--disable-quic', '--disable-background-networking', '--disable-component-update'],
});
const page = await browser.newPage({ viewport: { width: 1280, height: 900 } });
page.setDefaultTimeout(600_000);
await page.goto(address);
await page.locator('#charts .cause').first().waitFor();

// The picture begins with the pool, and ends with the first chart.
await page.evaluate(() => document.styleSheets[0].insertRule('#charts figure+figure{display:none}'));
await page.evaluate(() => document.styleSheets[0].insertRule('#graph .figure{max-height:275px!important}'));
const pool = await page.locator('#pool-section').boundingBox(), panels = await page.locator('.two').boundingBox();
const clip = { x: 0, y: pool.y - 16, width: 1280, height: panels.y + panels.height - pool.y + 16 };
const picture = await page.screenshot({ fullPage: true, clip });
const texts = selector => page.locator(selector).allTextContents();
const seen = {
  members: await texts('#members li'),
  changes: await texts('#changes li'),
  bands: await texts('#charts figure:first-child .cause'),
};
await browser.close();
console.log(JSON.stringify({ picture: picture.toString('base64'), ...seen }));
