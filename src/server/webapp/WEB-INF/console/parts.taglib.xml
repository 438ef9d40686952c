<?xml version="1.0" encoding="UTF-8"?>
<!-- The parts that all pages of the console are made of; src/test/resources/console/parts.xhtml shows each. -->
<facelet-taglib xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0">
  <namespace>justonce</namespace>
  <tag>
    <description>The tabs of a list, beside its filter in a div "listbar": name, of a choice of that filter; options; optional: usual and titles, as for a choice.</description>
    <tag-name>tabs</tag-name>
    <source>parts/tabs.xhtml</source>
  </tag>
  <tag>
    <description>The menu of a page's exports, around their links. It joins the "listbar".</description>
    <tag-name>files</tag-name>
    <source>parts/files.xhtml</source>
  </tag>
  <tag>
    <description>The filter button of a list, around its fields. Their values stand in the address, and become chips.</description>
    <tag-name>filter</tag-name>
    <source>parts/filter.xhtml</source>
  </tag>
  <tag>
    <description>A field of a filter: name, label; optional: hint.</description>
    <tag-name>text</tag-name>
    <source>parts/text.xhtml</source>
  </tag>
  <tag>
    <description>A choice of a filter: name, label, options; optional: usual, the option without which there is "All"; asWritten, or titles, one for each option.</description>
    <tag-name>choice</tag-name>
    <source>parts/choice.xhtml</source>
  </tag>
  <tag>
    <description>The tenant field of a filter, for operators who see all tenants.</description>
    <tag-name>tenant</tag-name>
    <source>parts/tenant.xhtml</source>
  </tag>
  <tag>
    <description>The first and the last day of a filter.</description>
    <tag-name>days</tag-name>
    <source>parts/days.xhtml</source>
  </tag>
  <tag>
    <description>Links that narrow a list to today, yesterday or the last 24 hours.</description>
    <tag-name>lately</tag-name>
    <source>parts/lately.xhtml</source>
  </tag>
  <tag>
    <description>A page of a list, around columns that show "row": of, a bean with items and next; none and how, which say in place of no rows that there are none, and how one gets there; optional: files.</description>
    <tag-name>list</tag-name>
    <source>parts/list.xhtml</source>
  </tag>
  <tag>
    <description>The links to the other pages of a list: next, the cursor, null on the last page.</description>
    <tag-name>pages</tag-name>
    <source>parts/pages.xhtml</source>
  </tag>
  <tag>
    <description>The columns of a list or table of orders: table, all its rows; optional: sorted, if the server can sort it; open, to add what is needed to collect the money.</description>
    <tag-name>orders</tag-name>
    <source>parts/orders.xhtml</source>
  </tag>
  <tag>
    <description>All rows at once, around columns that show "row": rows; none, what stands in place of no rows.</description>
    <tag-name>table</tag-name>
    <source>parts/table.xhtml</source>
  </tag>
  <tag>
    <description>The box of a row, for the action with the form "chosen": value, label.</description>
    <tag-name>tick</tag-name>
    <source>parts/tick.xhtml</source>
  </tag>
  <tag>
    <description>One thing, around its facts (dt, dd) and tables: of; none, what stands there if that is null. No action may stand in it.</description>
    <tag-name>detail</tag-name>
    <source>parts/detail.xhtml</source>
  </tag>
  <tag>
    <description>What has happened: entries, each with at, title, details, layer and note.</description>
    <tag-name>timeline</tag-name>
    <source>parts/timeline.xhtml</source>
  </tag>
  <tag>
    <description>What the reader must know: tone, one of good, open and bad; optional: shown.</description>
    <tag-name>banner</tag-name>
    <source>parts/banner.xhtml</source>
  </tag>
  <tag>
    <description>A form that changes something, opened from the menu "More": form, its id; title; optional: when; main, to show it in the page; button, "primary" or "plain", to open it from a button beside the title; direct, for one button without fields; to, an address in place of the page's own. Only the first main form or primary button counts. A link of the class "action" joins the menu too.</description>
    <tag-name>action</tag-name>
    <source>parts/action.xhtml</source>
  </tag>
  <tag>
    <description>A field of an action: name, label, value, max; optional: hint, mode (its inputmode), list.</description>
    <tag-name>input</tag-name>
    <source>parts/input.xhtml</source>
  </tag>
  <tag>
    <description>The reason of an action, which is asked for before its confirmation: value; optional: name, label, max.</description>
    <tag-name>reason</tag-name>
    <source>parts/reason.xhtml</source>
  </tag>
  <tag>
    <description>A state in words and colour: value.</description>
    <tag-name>state</tag-name>
    <source>parts/state.xhtml</source>
  </tag>
  <tag>
    <description>How long ago, and on hover the exact time: value, null for a dash; optional: exact, which shows that too.</description>
    <tag-name>time</tag-name>
    <source>parts/time.xhtml</source>
  </tag>
  <tag>
    <description>A text to copy: value.</description>
    <tag-name>id</tag-name>
    <source>parts/id.xhtml</source>
  </tag>
  <tag>
    <description>A link to the page of one thing: page, value (its id); optional: label, in place of a short id.</description>
    <tag-name>link</tag-name>
    <source>parts/link.xhtml</source>
  </tag>
  <tag>
    <description>An order by its reference, else by a short id, as a link; a text that is the id of no order stays a text: value.</description>
    <tag-name>order</tag-name>
    <source>parts/order.xhtml</source>
  </tag>
  <tag>
    <description>Charts, each with its numbers as a table: charts; optional: daily, for bars by day.</description>
    <tag-name>charts</tag-name>
    <source>parts/charts.xhtml</source>
  </tag>
  <tag>
    <description>Around what updates itself, unless the reader is at work in it. One on a page.</description>
    <tag-name>live</tag-name>
    <source>parts/live.xhtml</source>
  </tag>
  <tag>
    <description>An option of a plain select: value, chosen, and label if it is not the value. One with an empty value comes first.</description>
    <tag-name>option</tag-name>
    <source>parts/option.xhtml</source>
  </tag>
  <tag>
    <tag-name>plain</tag-name>
    <source>parts/plain.xhtml</source>
  </tag>
  <tag>
    <description>An icon beside a text: name, from PrimeIcons.</description>
    <tag-name>icon</tag-name>
    <source>parts/icon.xhtml</source>
  </tag>
  <tag>
    <description>A customer in one line: names, from the bean "customers".</description>
    <tag-name>customer</tag-name>
    <source>parts/customer.xhtml</source>
  </tag>
  <tag>
    <description>When the evidence of a dispute is due, and whether that has passed: dispute.</description>
    <tag-name>deadline</tag-name>
    <source>parts/deadline.xhtml</source>
  </tag>
</facelet-taglib>
