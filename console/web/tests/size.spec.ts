import {expectSmallFirstView} from './firstView';
import {test} from './fixtures';

test('the first view transfers at most 200 KB', ({page}) => expectSmallFirstView(page));
