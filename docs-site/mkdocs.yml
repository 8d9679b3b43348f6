# hooks.py adds the pages and the navigation. There is no site_url and no repo_url: all links are
# relative, and with a repo_url the theme would call GitHub's API.
site_name: kvd
docs_dir: static
site_dir: ../target/site
use_directory_urls: false # a folder does not open its index.html under file://
strict: true
hooks: [hooks.py]
extra_css: [site.css]
extra:
  generator: false

validation:
  nav:
    omitted_files: warn
not_in_nav: /source/

theme:
  name: material
  custom_dir: templates
  font: false
  icon:
    logo: material/database
  features: [content.code.copy, navigation.footer, navigation.tabs, navigation.sections]
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      toggle: {icon: material/weather-night, name: Switch to dark colours}
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      toggle: {icon: material/weather-sunny, name: Switch to light colours}

plugins:
  - search:
      # Also splits flags, metrics and the names of alerts into words.
      separator: '&\w+;|[^A-Za-z0-9]+|(?<=[a-z])(?=[A-Z][a-z])'
      pipeline: [stemmer]
      fields:
        title: {boost: 1.5}
        terms: {boost: 2} # from search-terms.txt
