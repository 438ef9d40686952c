/* The bar above a list: a removable chip for each filter in the address, and the menu of its files. */
(() => {
  const bar = document.querySelector('.listbar');
  if (!bar) {
    return;
  }
  const files = document.querySelector('.files');
  if (files) {
    bar.querySelector('.filter').after(files);
  }

  const tab = bar.querySelector('.tabs [aria-current="true"]');
  if (tab) {
    tab.closest('.tabs').scrollLeft = tab.offsetLeft - 48;
  }

  /* Links set these filters, for which the form has no field. */
  const LINKED = {
    hours: value => `Last ${value} hours`,
    overdrawn: () => 'Overrefunded',
    id: value => bar.querySelector('[name="id"]') ? null : `Id: ${value}`
  };
  const describe = (name, value) => {
    const field = bar.querySelector('form').elements.namedItem(name);
    if (Object.hasOwn(LINKED, name)) {
      return LINKED[name](value);
    }
    if (/[a-z](After|Before)$/.test(name)) {
      return `${name.endsWith('After') ? 'After' : 'Before'}: ${value}`;
    }
    if (!field?.labels?.length || name === tab?.dataset.name || value === field.dataset.usual) {
      return null;
    }
    const option = [...field.options ?? []].find(one => one.value === value);
    return `${field.labels[0].textContent.replace(/ \(.*/, '')}: ${option?.textContent ?? value}`;
  };

  for (const [name, value] of new URLSearchParams(location.search)) {
    const text = value.trim() && describe(name, value);
    if (text) {
      const without = new URL(location.href);
      [name, 'after', 'format'].forEach(parameter => without.searchParams.delete(parameter));
      const chip = Object.assign(document.createElement('a'), {href: without, textContent: text});
      chip.setAttribute('aria-label', `Remove the filter ${text}`);
      bar.querySelector('.chips').appendChild(document.createElement('li')).append(chip);
    }
  }

  /* The address stays short, and can be passed on, without the fields that were left as they are. */
  bar.querySelector('form').addEventListener('formdata', ({formData, target}) =>
    [...formData].filter(([name, value]) => !value || value === target.elements.namedItem(name).dataset.usual).forEach(([name]) => formData.delete(name)));
})();
